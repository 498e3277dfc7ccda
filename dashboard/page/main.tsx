// The browser entry point of the dashboard. It takes the token and namespace from the URL, applies the colour theme,
// and mounts the React app.
import { StrictMode } from 'react';
import { createRoot } from 'react-dom/client';
import { placeOf } from './address/routes.ts';
import { App } from './app.tsx';
import { chosenNamespace } from './connection/namespace.ts';
import { takeTokenFromAddress } from './connection/token.ts';
import { showTheme } from './shell/theme.ts';
import './style/page.css';

takeTokenFromAddress();
showTheme();
chosenNamespace.set(placeOf(location.hash).query['namespace'] ?? '');
const place = document.getElementById('page');
if (place === null) throw new Error('index.html has no element with the id page');
createRoot(place).render(
  <StrictMode>
    <App />
  </StrictMode>,
);
