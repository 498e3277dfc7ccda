// The browser entry point of the dashboard. It takes the token and namespace from the URL, applies the colour theme,
// and mounts the React app.
import { StrictMode } from 'react';
import { createRoot } from 'react-dom/client';
import { parseRoute } from './address/routes.ts';
import { App } from './app.tsx';
import { selectedNamespace } from './connection/namespace.ts';
import { consumeTokenFromUrl } from './connection/token.ts';
import { applyTheme } from './shell/theme.ts';
import './style/page.css';

consumeTokenFromUrl();
applyTheme();
selectedNamespace.set(parseRoute(location.hash).query['namespace'] ?? '');
const container = document.getElementById('page');
if (container === null) throw new Error('index.html has no element with the id page');
createRoot(container).render(
  <StrictMode>
    <App />
  </StrictMode>,
);
