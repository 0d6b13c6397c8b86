import { componentSchemas, type ComponentKind } from '../model/components.ts';

/** A setting as a form shows it. */
export interface Setting {
  name: string;
  title: string;
  /** Follows the number. `share` is shown as a percentage. */
  unit: string;
  description?: string | undefined;
  min: number;
  max: number;
  integer?: boolean;
  /** The values of an enum. */
  options?: readonly string[] | undefined;
}

/** The Zod internals that hold a setting's range, inside its default and optional wrappers. */
interface SchemaInternals {
  def: { innerType?: SchemaInternals };
  minValue?: number;
  maxValue?: number;
  isInt?: boolean;
  options?: readonly string[];
}

const innermost = (schema: SchemaInternals): SchemaInternals =>
  schema.def.innerType ? innermost(schema.def.innerType) : schema;

/** The labelled settings of a kind, in order, derived from its schema. */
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
