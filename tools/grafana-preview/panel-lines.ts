// Converts the result of a Prometheus range query into the lines of a chart, for `npm run board`.

/** One series in the result of a range query. */
export interface Series {
  readonly metric: Readonly<Record<string, string>>;
  readonly values: readonly (readonly [seconds: number, value: string])[];
}

export interface Line {
  readonly label: string;
  /** One value for each time. Null is a gap, because a missing value must not look like zero. */
  readonly values: readonly (number | null)[];
}

/** Substitutes the dashboard's variables as Grafana does when all namespaces are selected. */
export function withoutVariables(expression: string): string {
  return expression.replaceAll('$namespace', '.*').replaceAll('$__rate_interval', '2m');
}

/** One line for each series, sampled at `times`. A series without any finite value, as from 0/0, is dropped. */
export function linesOf(series: readonly Series[], legend: string, times: readonly number[]): readonly Line[] {
  const lines = series.map(({ metric, values }): Line => {
    const byTime = new Map(values);
    return {
      label: legend.replaceAll(/\{\{(\w+)\}\}/g, (_, name: string) => metric[name] ?? ''),
      values: times.map((time) => Number(byTime.get(time))).map((value) => (Number.isFinite(value) ? value : null)),
    };
  });
  return lines.filter(({ values }) => values.some((value) => value !== null));
}
