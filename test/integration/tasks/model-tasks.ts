export const embed = (text: string): string => `${text}:${process.env['MODEL'] ?? ''}`;
