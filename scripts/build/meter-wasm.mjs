// Rewrites a WebAssembly module so that it calls the host at regular intervals, whatever it executes. QuickJS checks
// for an interrupt only in interpreted code, so a loop inside one of its built-ins could not be terminated otherwise.
//
// Each iteration of a loop costs one unit of fuel, and a bulk memory operation one unit per 64 bytes. When the fuel is
// used up, the module refills it and calls an import with the argument 0. That import can throw to unwind the stack.

const FUEL = 200_000;
const BYTES_PER_UNIT_LOG2 = 6;

const SECTION = { type: 1, import: 2, function: 3, global: 6, code: 10 };
const IMPORT = { function: 0, memory: 2 };
const TYPE = { empty: 0x40, function: 0x60, i32: 0x7f };
const OP = {
  loop: 0x03,
  if: 0x04,
  end: 0x0b,
  brTable: 0x0e,
  call: 0x10,
  drop: 0x1a,
  globalGet: 0x23,
  globalSet: 0x24,
  i32Const: 0x41,
  f32Const: 0x43,
  f64Const: 0x44,
  i32LessSigned: 0x48,
  i32Sub: 0x6b,
  i32ShiftRight: 0x76,
  prefix: 0xfc,
};
const PREFIXED = { lastConversion: 7, memoryCopy: 10, memoryFill: 11 };

/** Ranges of opcodes, with the number of their LEB128 immediates. */
const IMMEDIATES = [
  [0x00, 0x01, 0], // unreachable, nop
  [0x02, 0x04, 1], // block, loop, if
  [0x05, 0x05, 0], // else
  [0x0b, 0x0b, 0], // end
  [0x0c, 0x0d, 1], // br, br_if
  [0x0f, 0x0f, 0], // return
  [0x10, 0x10, 1], // call
  [0x11, 0x11, 2], // call_indirect
  [0x1a, 0x1b, 0], // drop, select
  [0x20, 0x24, 1], // locals and globals
  [0x28, 0x3e, 2], // loads and stores
  [0x3f, 0x42, 1], // memory.size, memory.grow, integer constants
  [0x45, 0xc4, 0], // arithmetic
];

class Reader {
  offset = 0;

  constructor(bytes) {
    this.bytes = bytes;
  }

  get isAtEnd() {
    return this.offset >= this.bytes.length;
  }

  byte() {
    return this.bytes[this.offset++];
  }

  /** Reads an unsigned LEB128 number. It also skips a signed one. */
  number() {
    let value = 0;
    for (let scale = 1; ; scale *= 128) {
      const byte = this.byte();
      value += (byte & 0x7f) * scale;
      if (byte < 0x80) return value;
    }
  }

  /** Reads bytes that are preceded by their length. */
  sized() {
    const length = this.number();
    return this.bytes.subarray(this.offset, (this.offset += length));
  }
}

/** Encodes a number that is not negative. The result is valid as both signed and unsigned LEB128. */
function leb(value) {
  return value < 0x40 ? [value] : [(value & 0x7f) | 0x80, ...leb(value >>> 7)];
}

function sized(bytes) {
  return Buffer.concat([Buffer.from(leb(bytes.length)), Buffer.from(bytes)]);
}

function countOf(section) {
  return new Reader(section).number();
}

function appended(section, ...entries) {
  const reader = new Reader(section);
  const count = leb(reader.number() + entries.length);
  return Buffer.concat([count, section.subarray(reader.offset), ...entries].map((part) => Buffer.from(part)));
}

function importedFunctions(section) {
  const reader = new Reader(section);
  const names = [];
  for (let left = reader.number(); left > 0; left--) {
    reader.sized();
    const name = String(Buffer.from(reader.sized()));
    const kind = reader.byte();
    if (kind === IMPORT.function) {
      names.push(name);
      reader.number();
    } else if (kind === IMPORT.memory) {
      const hasMax = reader.byte() === 1;
      reader.number();
      if (hasMax) reader.number();
    } else throw new Error(`unsupported kind of import: ${kind}`);
  }
  return names;
}

/** Skips one instruction, and returns whether it costs fuel: 'loop', 'bulk' or undefined. */
function readInstruction(reader) {
  const op = reader.byte();
  let immediates = IMMEDIATES.find(([first, last]) => op >= first && op <= last)?.[2];
  let kind = op === OP.loop ? 'loop' : undefined;
  if (op === OP.brTable) immediates = reader.number() + 1;
  else if (op === OP.f32Const || op === OP.f64Const) {
    reader.offset += op === OP.f32Const ? 4 : 8;
    immediates = 0;
  } else if (op === OP.prefix) {
    const prefixed = reader.number();
    if (prefixed <= PREFIXED.lastConversion) return undefined;
    immediates = { [PREFIXED.memoryCopy]: 2, [PREFIXED.memoryFill]: 1 }[prefixed];
    kind = 'bulk';
  }
  if (immediates === undefined) throw new Error(`unsupported opcode 0x${op.toString(16)}`);
  for (; immediates > 0; immediates--) reader.number();
  return kind;
}

function meterBody(body, { afterLoop, beforeBulk }) {
  const reader = new Reader(body);
  for (let locals = reader.number(); locals > 0; locals--) {
    reader.number();
    reader.byte();
  }
  const parts = [];
  let copied = 0;
  while (!reader.isAtEnd) {
    const start = reader.offset;
    const kind = readInstruction(reader);
    if (kind === undefined) continue;
    const offset = kind === 'loop' ? reader.offset : start;
    parts.push(body.subarray(copied, offset), kind === 'loop' ? afterLoop : beforeBulk);
    copied = offset;
  }
  return Buffer.concat([...parts, body.subarray(copied)]);
}

/** Returns the code to insert, for the indices of two new globals and of the function that refills the fuel. */
function chargesFor(fuel, length, refill) {
  const get = (global) => [OP.globalGet, ...leb(global)];
  const set = (global) => [OP.globalSet, ...leb(global)];
  const charge = (units) => [get(fuel), units, OP.i32Sub, set(fuel)];
  const refillIfEmpty = [get(fuel), OP.i32Const, 0, OP.i32LessSigned, OP.if, TYPE.empty, OP.call, leb(refill), OP.end];
  const bulkUnits = [get(length), OP.i32Const, BYTES_PER_UNIT_LOG2, OP.i32ShiftRight];
  return {
    afterLoop: Buffer.from([charge([OP.i32Const, 1]), refillIfEmpty].flat(3)),
    // The length is the last operand, so it is on top of the stack.
    beforeBulk: Buffer.from([set(length), get(length), charge(bulkUnits), refillIfEmpty].flat(3)),
  };
}

/** `importName` is an imported function from i32 to i32. Definitions are only appended, so all indices stay valid. */
export function meterWasm(wasm, importName) {
  const reader = new Reader(wasm);
  const header = wasm.subarray(0, (reader.offset = 8));
  const sections = [];
  while (!reader.isAtEnd) sections.push({ id: reader.byte(), bytes: reader.sized() });
  const [types, imports, functions, globals, code] = Object.values(SECTION).map((id) =>
    sections.find((section) => section.id === id),
  );
  const imported = importedFunctions(imports.bytes);
  if (!imported.includes(importName)) throw new Error(`the module does not import ${importName}`);
  const fuel = countOf(globals.bytes);
  const charges = chargesFor(fuel, fuel + 1, imported.length + countOf(functions.bytes));

  const bodies = new Reader(code.bytes);
  const metered = Array.from({ length: bodies.number() }, () => sized(meterBody(bodies.sized(), charges)));
  const initialFuel = [OP.i32Const, ...leb(FUEL)];
  const callHost = [OP.i32Const, 0, OP.call, ...leb(imported.indexOf(importName)), OP.drop];
  const refill = sized([0, ...initialFuel, OP.globalSet, ...leb(fuel), ...callHost, OP.end]);
  code.bytes = Buffer.concat([Buffer.from(leb(metered.length + 1)), ...metered, refill]);
  functions.bytes = appended(functions.bytes, leb(countOf(types.bytes)));
  types.bytes = appended(types.bytes, [TYPE.function, 0, 0]);
  const mutableGlobal = [TYPE.i32, 1, ...initialFuel, OP.end];
  globals.bytes = appended(globals.bytes, mutableGlobal, mutableGlobal);
  return Buffer.concat([header, ...sections.flatMap(({ id, bytes }) => [Buffer.of(id), sized(bytes)])]);
}
