// Builds the command line, and writes the chapters as a static site to dist/site.
// With FAULTLINE_REPOSITORY, the index links to the releases of that repository.
// With FAULTLINE_SITE, the address of the published folder, link previews have an image.
import { join } from 'node:path';
import { repositoryAddress } from './build/repository.mjs';
import { ensureDependencies } from './ensure-dependencies.mjs';
import { fail, root, say } from './shell.mjs';

// The folder is not an option, because each run replaces it.
const folder = join(root, 'dist', 'site');
if (process.argv.length > 2) fail(`npm run site takes no arguments. It writes ${folder}, which you can copy.`);
const address = repositoryAddress();

ensureDependencies();
const { buildAll } = await import('./build/steps.mjs');
const { writeSite } = await import('./build/site.mjs');
const { siteAddress } = await import('./build/site-preview.mjs');
const site = siteAddress();
say('Building the command line …');
if (!(await buildAll({ production: true, only: 'cli' }))) fail('The build failed; see above.');
if (!writeSite(folder, address, site)) fail('The export failed; see above.');
say(`The site is in ${folder}. Open its index.html, or copy the folder to a web server.`);
