import { Fragment } from 'react';
import { flattenWhy } from '#core/reports/why/combine-explanations.ts';
import type { Why } from '#core/reports/why/why.ts';
import { CopyCommand } from './copy-command.tsx';

/** Shows why a run, queue or pool is blocked: a sentence for each cause, and a command that helps to fix it. */
export function Diagnosis({ why }: { readonly why: Why }) {
  return flattenWhy(why).map(({ sentence, command }, at) => (
    <Fragment key={sentence}>
      <p>{at === 0 ? sentence : `Also: ${sentence}`}</p>
      {command === undefined ? null : <CopyCommand command={command} />}
    </Fragment>
  ));
}
