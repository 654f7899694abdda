import ts from 'typescript';
import { expect, test } from 'vitest';

const ENTRIES = ['dist/cjs/index.d.ts', 'dist/cjs/keyv.d.ts'];

test('every type in a public signature is exported', () => {
  const program = ts.createProgram(ENTRIES, { module: ts.ModuleKind.Node16, noLib: true, types: [] });
  const checker = program.getTypeChecker();
  const resolve = (symbol: ts.Symbol) =>
    symbol.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(symbol) : symbol;
  const modules = ENTRIES.flatMap((path) => program.getSourceFile(path) ?? [])
    .flatMap((file) => checker.getSymbolAtLocation(file) ?? []);
  const exported = modules.flatMap((module) => checker.getExportsOfModule(module)).map(resolve);

  const used = new Set<ts.Symbol>();
  const visit = (node: ts.Node): void => {
    const symbol = ts.isIdentifier(node) ? checker.getSymbolAtLocation(node) : undefined;
    if (symbol) used.add(resolve(symbol));
    node.forEachChild(visit);
  };
  exported.flatMap((symbol) => symbol.declarations ?? []).forEach(visit);

  const named = ts.SymbolFlags.Class | ts.SymbolFlags.Interface | ts.SymbolFlags.TypeAlias;
  const types = [...used].filter((symbol) => symbol.flags & named && symbol.declarations?.length);
  expect(types.map(({ name }) => name)).toContain('KvOptions');
  expect(types.filter((symbol) => !exported.includes(symbol)).map(({ name }) => name)).toEqual([]);
});
