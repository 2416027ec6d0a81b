package jq

// prelude comes before every program. The functions whose names start with _sim are written in Go.
const prelude = `
# gojq sorts the keys of objects. jq keeps their order.
def keys_unsorted: if type == "object" then _sim_keys else keys end;
def _each: if type == "object" then .[_sim_keys[]] else .[] end;
def _each_optional: _each?;
def map(f): [_each | f];
def _add_sorted: add;
def add: [_each] | _add_sorted;
def to_entries: [keys_unsorted[] as $key | {key: $key, value: .[$key]}];
def recurse: recurse(_each?);
def paths: path(recurse) | select(length > 0);
def paths(f): path(recurse | select(f)) | select(length > 0);
def leaf_paths: paths(scalars);
def tojson: _sim_tojson;
def tostring: if type == "string" then . else tojson end;

# gojq lets a number pick a character from a string. In jq that is an error.
def _indexable: if type == "string" then error("Cannot index string with number") else . end;
def _indexable_optional: _indexable?;

# The clock is the run's, and its time zone is UTC.
def now: _sim_now;
def localtime: gmtime;
def strflocaltime(format): strftime(format);
def input_filename: null;

# These can allocate far more than the size of their input in one step, so they pay first.
def _pay($units): _sim_pay($units);
def _pay_for_path($path): _pay([$path | arrays | .[] | numbers] | add // 0);
def _pay_for_repeat($a; $b): _pay([($a, $b) | strings | length / 16 * (($a, $b) | numbers)] | add // 0);
def _times(a; b): b as $b | a as $a | _pay_for_repeat($a; $b) | $a * $b;
def _pay_for_paths(f): ([path(f)?] as $paths | reduce $paths[] as $path (.; _pay_for_path($path)));
def _setpath(path; value): setpath(path; value);
def setpath($path; $value): _pay_for_path($path) | _setpath($path; $value);
def _pick(f): pick(f);
def pick(f): _pay_for_paths(f) | _pick(f);
def _fromstream(f): fromstream(f);
def fromstream(f): _fromstream(f | _pay_for_path(.[0]?));
def _join(separator): join(separator);
def join($separator): _pay(length * ($separator | length) / 16) | _join($separator);
def _transpose: transpose;
def transpose: _pay(length * (map(length) | max // 0)) | _transpose;

# Only whole exponents give the same bits on every processor.
def _pow(a; b): pow(a; b);
def pow($a; $b): if $b == ($b | floor) then _pow($a; $b) else _sim_refuse("a fractional exponent in jq") end;
`
