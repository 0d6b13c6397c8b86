import { componentSchemas, type ComponentKind } from '../model/components.ts';

/** Something that can be set of a part, as a form shows it. */
export interface Setting {
  name: string;
  title: string;
  /** Behind the number; `share` is shown in percent. */
  unit: string;
  description?: string | undefined;
  min: number;
  max: number;
  integer?: boolean;
  /** Of a setting that is one of a few words. */
  options?: readonly string[] | undefined;
}

/** What the schemas know of a setting, below its default. */
interface SchemaInternals {
  def: { innerType?: SchemaInternals };
  minValue?: number;
  maxValue?: number;
  isInt?: boolean;
  options?: readonly string[];
}

const innermost = (schema: SchemaInternals): SchemaInternals =>
  schema.def.innerType ? innermost(schema.def.innerType) : schema;

/** All settings of a kind that have a label, in order: they come from the schema that checks them. */
export const settingsOf = (kind: ComponentKind): Setting[] =>
  Object.entries(componentSchemas[kind].shape).flatMap(([name, schema]) => {
    const { title, unit, description } = (schema.meta() ?? {}) as Record<string, string | undefined>;
    if (title === undefined) return [];
    const {
      minValue = 0,
      maxValue = Infinity,
      isInt = false,
      options,
    } = innermost(schema as unknown as SchemaInternals);
    return [
      {
        name,
        title,
        unit: unit ?? '',
        description,
        min: minValue,
        max: maxValue,
        integer: isInt,
        options,
      },
    ];
  });
