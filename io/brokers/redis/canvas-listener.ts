/**
 * The nodename under which an operator listens for revoked canvases and tasks. It hears the questions to workers, so Redis
 * counts it among them. It answers, and whoever counts workers leaves it out.
 */
export const canvasListener = 'canvases@arpeggio-operator';
