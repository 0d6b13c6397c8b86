import fc from 'fast-check';
import { z } from '../../domain/zod.ts';
import { callSchema } from '../model/call.ts';
import { faultSchema, objectiveSchema } from '../model/design.ts';
import { isProxy } from '../model/kinds.ts';
import { componentSchemas, type ComponentKind } from '../model/components.ts';

type Settings = Record<string, unknown>;
type Schema = z.core.JSONSchema.BaseSchema;

/** Larger values only slow the test down: the key table is rebuilt for each design. */
const caps: Settings = { keys: 2_000, entries: 2_000, perSecond: 1_000, times: 3 };

/** A number that a schema allows: often its minimum, maximum or default, otherwise of any magnitude. */
function anyNumber(
  name: string,
  { type, minimum = 0, maximum = 0, default: defaultValue }: Schema,
): fc.Arbitrary<number> {
  const high = Math.min(maximum, (caps[name] as number | undefined) ?? maximum);
  const between = fc.double({ min: 0, max: 1, noNaN: true }).map((x) => {
    const value = minimum + (high - minimum) * x ** 8;
    return type === 'integer' ? Math.round(value) : value;
  });
  const known = [minimum, high, ...(typeof defaultValue === 'number' ? [Math.min(high, defaultValue)] : [])];
  return fc.oneof({ weight: 1, arbitrary: fc.constantFrom(...known) }, { weight: 3, arbitrary: between });
}

function anyValue(name: string, schema: Schema): fc.Arbitrary<unknown> {
  if (schema.enum) return fc.constantFrom(...schema.enum);
  return schema.type === 'boolean' ? fc.boolean() : anyNumber(name, schema);
}

/** Arbitrary values for a schema's numeric, boolean and enum fields. Optional ones may be omitted. */
function anySettings(
  schema: z.ZodType,
  fixed: Record<string, fc.Arbitrary<unknown>>,
): fc.Arbitrary<Settings> {
  const { properties = {}, required = [] } = z.toJSONSchema(schema, { io: 'input' });
  const free = Object.entries(properties).flatMap(([name, property]) => {
    const isSimple =
      typeof property === 'object' &&
      ('enum' in property || 'minimum' in property || property.type === 'boolean');
    return isSimple && !(name in fixed) ? [[name, anyValue(name, property)] as const] : [];
  });
  return fc.record(
    { ...Object.fromEntries(free), ...fixed },
    { requiredKeys: [...required, ...Object.keys(fixed)] },
  );
}

function anyComponent(
  kind: ComponentKind,
  others: readonly (readonly [string, ComponentKind])[],
): fc.Arbitrary<Settings> {
  const to = fc.constantFrom(...others.map(([id]) => id), '');
  const [minLength, maxLength] = isProxy(kind) ? [1, 1] : [kind === 'clients' ? 1 : 0, 3];
  const calls = fc.array(anySettings(callSchema, { to: to.filter((id) => id !== '') }), {
    minLength,
    maxLength,
  });
  return anySettings(componentSchemas[kind], {
    kind: fc.constant(kind),
    calls: (others.length === 0 ? fc.constant<Settings[]>([]) : calls).map((generated) =>
      generated.map((one, index) => withValidWhen(one, kindOf(others, generated[index - 1]?.to))),
    ),
  });
}

const kindOf = (
  parts: readonly (readonly [string, ComponentKind])[],
  id: unknown,
): ComponentKind | undefined => parts.find(([other]) => other === id)?.[1];

/** `when: 'miss'` is valid only after a call to a cache. */
const withValidWhen = (call: Settings, before: ComponentKind | undefined): Settings =>
  call.when === 'miss' && before !== 'cache' ? { ...call, when: 'always' } : call;

/** Arbitrary valid designs, with any components, settings (including the extremes) and faults. */
export const anyDesign: fc.Arbitrary<Settings> = fc
  .array(fc.constantFrom(...(Object.keys(componentSchemas) as ComponentKind[])), { maxLength: 5 })
  .chain((between) => {
    const parts = (['clients', ...between, 'service'] as const).map(
      (kind, index) => [`p${String(index)}`, kind] as const,
    );
    const generated = parts.map(([id, kind], index) => {
      const others = parts.slice(index + 1).filter(([, other]) => other !== 'clients');
      return [id, anyComponent(kind, others)] as const;
    });
    const part = fc.constantFrom(...parts.map(([id]) => id));
    return fc.record({
      parts: fc.record(Object.fromEntries(generated)),
      objective: anySettings(objectiveSchema, {}),
      faults: fc.array(anySettings(faultSchema, { part }), { maxLength: 3 }),
    });
  });
