// Builds dist/. `require` loads the CommonJS code in dist/cjs, and `import` a wrapper of that same code, so a process
// has each class once. Bundlers take dist/esm for both, since an ES bundle cannot `require` the modules of Node.js.
import { execFileSync } from 'node:child_process';
import { rmSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

const tsc = fileURLToPath(new URL('bin/tsc', import.meta.resolve('@typescript/native/package.json')));
process.chdir(fileURLToPath(new URL('..', import.meta.url)));

rmSync('dist', { recursive: true, force: true });
for (const project of ['tsconfig.cjs.json', 'tsconfig.esm.json']) {
  execFileSync(process.execPath, [tsc, '--project', project], { stdio: 'inherit' });
}
writeFileSync('dist/cjs/package.json', '{ "type": "commonjs" }\n');
for (const entry of ['index', 'keyv']) {
  for (const extension of ['js', 'd.ts']) {
    writeFileSync(`dist/${entry}.${extension}`, `export * from './cjs/${entry}.js';\n`);
  }
}
