/** Lets TypeScript accept imports of style sheets, which esbuild bundles into page.css. */
declare module '*.css';
