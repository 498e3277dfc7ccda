/** Faults that stop or slow an operator, or a server that it needs. Faults of workers and pods are no reason to be late. */
export const hindering =
  /^(Operator|TwoLeaders|Api|Watch|Secret|Redis|Broker|RunLost|ValuesLost|OutboxLost|RequestLost|AnswerLost|Slow)/;
