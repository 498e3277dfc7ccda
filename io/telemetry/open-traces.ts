import type { OtlpTraces, OtlpTracesOptions } from './otlp-traces.ts';

/**
 * Starts OpenTelemetry tracing if a collector is configured, which `ratio` indicates. The libraries are large, so they
 * are imported only then.
 */
export async function openTraces(
  service: string,
  { ratio, ...options }: Omit<OtlpTracesOptions, 'service' | 'ratio'> & { readonly ratio: number | undefined },
): Promise<OtlpTraces | undefined> {
  if (ratio === undefined) return undefined;
  const { OtlpTraces } = await import('./otlp-traces.ts');
  return new OtlpTraces({ ...options, service, ratio });
}
