/** The builtins that are defined in jq itself. */
import { lazy } from '../../../std/cache.ts'
import { parseDefinitions } from './parser.ts'
import type { Definition } from './syntax.ts'

const SELECTION = `
def values: select(. != null);
def nulls: select(. == null);
def booleans: select(type == "boolean");
def numbers: select(type == "number");
def strings: select(type == "string");
def arrays: select(type == "array");
def objects: select(type == "object");
def iterables: arrays, objects;
def scalars: select(type != "array" and type != "object");
def normals: select(isnormal);
def finites: select(isfinite);
`

const STREAMS = `
def recurse(f; condition): recurse(f | select(condition));
def range($to): range(0; $to; 1);
def range($from; $to): range($from; $to; 1);
def first(f): limit(1; f);
def last(f): reduce f as $item (null; $item);
def nth($at; f): if $at < 0 then error("nth doesn't support negative indices")
  else first(foreach f as $item (-1; . + 1; select(. >= $at) | $item)) end;
def isempty(f): [limit(1; f)] == [];
def any(source; f): [first(source | select(f))] != [];
def all(source; f): [first(source | select(f | not))] == [];
def any(f): any(.[]; f);
def all(f): all(.[]; f);
def any: any(.);
def all: all(.);
def IN(source): any(source == .; .);
def IN(from; source): any(from == source; .);
def INDEX(source; key): [source | {key: (key | tostring), value: .}] | from_entries;
def INDEX(key): INDEX(.[]; key);
def JOIN($index; source; key): source | [., $index[key]];
def JOIN($index; source; key; f): JOIN($index; source; key) | f;
def JOIN($index; key): [JOIN($index; .[]; key)];
def tostream: def events($path): [path(.[]?)[0]] as $keys
    | if $keys == [] then [$path, .] else ($keys[] as $key | .[$key] | events($path + [$key])), [$path + $keys[-1:]] end;
  events([]);
def fromstream(events): foreach events as $event ([null, false];
  (if .[1] then null else .[0] end) as $value | ($event[0] | length) as $depth
  | if ($event | length) == 2 then [($value | setpath($event[0]; $event[1])), $depth == 0] else [$value, $depth == 1] end;
  select(.[1])[0]);
def truncate_stream(events): . as $depth | null | events | select((.[0] | length) > $depth) | .[0] |= .[$depth:];
`

const COLLECTIONS = `
def map(f): [.[] | f];
def map_values(f): .[] |= f;
def first: .[0];
def last: .[-1];
def nth($at): .[$at];
def reverse: if type == "array" then _reverse elif length == 0 then [] else .[0] end;
def sort_by(f): _sort_by(map([f]));
def group_by(f): _group_by(map([f]));
def unique_by(f): [group_by(f)[][0]];
def unique: [_group_by(map(.))[][0]];
def min_by(f): _min_by(map([f]));
def max_by(f): _max_by(map([f]));
def with_entries(f): to_entries | map(f) | from_entries;
def index($part): indices($part)[0];
def rindex($part): indices($part)[-1];
def in(whole): . as $key | whole | has($key);
def del(f): delpaths([path(f)]);
def paths: path(.[]? | ..);
def paths(f): path(.. | select(f)) | select(. != []);
def leaf_paths: paths(scalars);
def walk(f): def visit: if type == "object" then .[] |= visit elif type == "array" then [.[] | visit] end | f; visit;
def combinations: if length == 0 then [] else .[0][] as $item | (.[1:] | combinations) as $rest | [$item] + $rest end;
def combinations(count): [range(count) as $_ | .] | combinations;
def transpose: . as $rows | [range([0, (.[] | length)] | max)] | map(. as $column | $rows | map(.[$column]));
`

const REGULAR_EXPRESSIONS = `
def _pattern_and_flags: if type == "string" then [.] elif type == "array" and . != [] then .
  else error("\\(type) not a string or array") end;
def _named_groups: [.captures[] | select(.name) | {key: .name, value: .string}] | from_entries;
def test($regex): ($regex | _pattern_and_flags) as [$pattern, $flags] | test($pattern; $flags);
def match($regex): ($regex | _pattern_and_flags) as [$pattern, $flags] | match($pattern; $flags);
def match(pattern; flags): _matches(pattern; flags)[];
def capture(regex): match(regex) | _named_groups;
def capture(pattern; flags): match(pattern; flags) | _named_groups;
def scan($pattern): scan($pattern; null);
def scan($pattern; $flags): match($pattern; "g" + $flags) | if .captures == [] then .string else [.captures[].string] end;
def split($pattern; $flags): _gaps($pattern; "g" + $flags);
def splits($pattern): splits($pattern; null);
def splits($pattern; $flags): split($pattern; $flags)[];
def sub($pattern; replacement; $flags): _gaps($pattern; $flags) as $gaps
  | [match($pattern; $flags) | [_named_groups | replacement]] as $choices
  | (range([0, ($choices[] | length)] | max) as $choice
    | reduce ($choices | keys[]) as $at (""; if $choices[$at] | has($choice) then . + ($gaps[$at] + $choices[$at][$choice]) end)
    | . + $gaps[-1]) // .;
def sub($pattern; replacement): sub($pattern; replacement; "");
def gsub($pattern; replacement): sub($pattern; replacement; "g");
def gsub($pattern; replacement; $flags): sub($pattern; replacement; $flags + "g");
`

const OTHERS = `
def abs: if . >= 0 then . else -. end;
def ascii: [.] | implode;
def todate: strftime("%FT%TZ");
def fromdate: strptime("%Y-%m-%dT%H:%M:%SZ") | mktime;
def todateiso8601: todate;
def fromdateiso8601: fromdate;
def debug(message): ([message | debug] | empty), .;
def halt_error: halt_error(5);
`

/** Keyed by name and arity, and parsed on first use. */
export const prelude: () => ReadonlyMap<string, Definition> = lazy(() => {
  const definitions = parseDefinitions(SELECTION + STREAMS + COLLECTIONS + REGULAR_EXPRESSIONS + OTHERS)
  return new Map(definitions.map((definition) => [definition.name, definition]))
})
