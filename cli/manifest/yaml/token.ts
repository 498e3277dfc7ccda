// The tokens that the CLI's YAML scanner produces and its parser consumes.

export type TokenKind =
  | 'BlockSequenceStart'
  | 'BlockMappingStart'
  | 'BlockEnd'
  | 'FlowSequenceStart'
  | 'FlowSequenceEnd'
  | 'FlowMappingStart'
  | 'FlowMappingEnd'
  | 'BlockEntry'
  | 'FlowEntry'
  | 'Key'
  | 'Value'
  | 'Alias'
  | 'Anchor'
  | 'Tag'
  | 'Scalar'
  | 'DocumentStart'
  | 'DocumentEnd'
  | 'StreamEnd';

/** A lexical token, with its offsets in the document. */
export interface Token {
  readonly kind: TokenKind;
  readonly start: number;
  readonly end: number;
  /** The content of a scalar, or the name of an anchor, alias or tag. */
  readonly text?: string;
  /** Set for an unquoted scalar, which YAML may read as a number, boolean or null. */
  readonly isPlain?: boolean;
}
