/**
 * The banner that esbuild prepends to ES module bundles. It defines `require`, `__filename` and `__dirname`, which
 * bundled CommonJS packages use and an ES module lacks.
 */
export const esmBanner =
  "import{createRequire as __cr}from'node:module';import{fileURLToPath as __fp}from'node:url';" +
  "const require=__cr(import.meta.url),__filename=__fp(import.meta.url),__dirname=__fp(new URL('.',import.meta.url));";
