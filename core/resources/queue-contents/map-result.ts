// The schema of a MapResult in the data API: the items of a map beside the results of one of its tasks, as a table.
import { z } from 'zod';
import { count } from '../scalar-schemas.ts';

const text = (description: string) => z.string().describe(description);

const stepSchema = z.strictObject({
  id: text('What selects this step in the name of a MapResult, such as chain-1.map.'),
  title: text("The step's name, or else its task."),
});

const columnSchema = z.strictObject({
  name: text('The keys that lead to the field, joined by dots.'),
  side: z.enum(['Input', 'Result']).describe('Whether the field belongs to the item or to the result.'),
  isNumeric: z.boolean().describe('Whether the column has numbers. Other values may be among them.'),
});

const rowSchema = z.strictObject({
  label: text('The index of the item. Within nested maps, the index in each of them, joined by dots.'),
  state: text('The state of the task, as in a WorkflowTask.'),
  failedIn: text(
    'If the item has several steps and this one has no result for it: the step that failed.',
  ).exactOptional(),
  cells: z.array(z.string()).readonly().describe('The value for each column. Empty if it is absent or not known.'),
});

/** The fields of a MapResult, without the standard object fields. */
export const mapResultSchema = z
  .strictObject({
    step: stepSchema.describe('The step whose results the table has.'),
    steps: z.array(stepSchema).describe('The steps of the run that are tasks within maps, up to 100.'),
    columns: z.array(columnSchema).readonly().describe('The small fields of the items, and those of the results.'),
    rows: z.array(rowSchema).readonly().describe('One row for each item, in the order of the items.'),
    omittedColumns: count().describe('How many fields have no column, because the table has too many.'),
    gaps: z.array(z.string()).describe('A sentence for each reason why the table lacks rows or values.'),
  })
  .describe(
    'The items of a map and their results. The name is RUN:STEP, where STEP is the name of a map, or the name, ' +
      'task or id of a step in it. RUN alone selects the last task within a map.',
  );

export type MapResultFields = z.output<typeof mapResultSchema>;
