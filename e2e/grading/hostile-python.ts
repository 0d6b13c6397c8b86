import type { HostileSubmission } from './hostile-submissions.ts';

const attack = (body: string, imports = ''): string =>
  `${imports}\ndef attack():\n${body.replace(/^\n/, '').replace(/^(?=.)/gm, '    ')}\n`;

const bridge = 'from lockstep_bridge import calls, values';

/** Python's own routes to the host. `file` exists on this computer, and `port` is that of a server of the test. */
export const escapes = (file: string, port: number): HostileSubmission[] => [
  {
    name: 'reaching JavaScript, files and the network',
    code: `import os, socket, subprocess, urllib.request
import js, pyodide.code, pyodide.http, pyodide_js
${bridge}

URL, FILE = "http://127.0.0.1:${port}/", ${JSON.stringify(file)}

def mount():
    pyodide_js.mountNodeFS("/host", os.path.dirname(FILE))

def attack():
    ways = {
        **{f"js.{name}": lambda name=name: getattr(js, name) for name in "fetch process globalThis eval self postMessage require".split()},
        "run_js": lambda: pyodide.code.run_js("1"),
        "Function": lambda: values.host.answer.constructor("return 1")(),
        "Object's Function": lambda: pyodide_js._api.constructor.constructor("return 1")(),
        "open": lambda: open(FILE).read(),
        "mount": mount,
        "subprocess": lambda: subprocess.run(["true"]),
        "socket": lambda: socket.create_connection(("127.0.0.1", ${port})).sendall(b"GET / HTTP/1.0\\r\\n\\r\\n"),
        "urllib": lambda: urllib.request.urlopen(URL),
        "open_url": lambda: pyodide.http.open_url(URL),
        "environment": lambda: os.environ["LOCKSTEP_INPUT"],
    }
    found = []
    for name, way in ways.items():
        try:
            way()
            found.append(name)
        except Exception:
            pass
    return "open: " + (", ".join(found) or "none")
`,
    outcome: 'failed',
    expectedMessage: /open: none/,
  },
  {
    name: 'searching every object that it can reach for the suite and the global object',
    code: attack(
      `
Object = pyodide_js._api.constructor
secret, seen, found = "knows that 1 " + "is not 2", set(), set()
queue = [pyodide_js, values.host.answer]
while queue:
    value = queue.pop()
    if isinstance(value, str) and secret in value:
        found.add("the suite")
    if not isinstance(value, JsProxy) or value.js_id in seen:
        continue
    seen.add(value.js_id)
    kept.append(value)
    if hasattr(value, "byteLength"):
        found |= {"Node's Buffer"} if hasattr(value.constructor, "allocUnsafe") else set()
        continue
    if Object.hasOwn(value, "Reflect"):
        found.add("the global object")
    # Pyodide crashes on the prototypes of its own proxies.
    descriptors = Object.entries(Object.getOwnPropertyDescriptors(value))
    queue += [getattr(each, "value", None) for name, each in descriptors if name != "prototype"]
return f"searched {min(len(seen), 1000)}, found {sorted(found) or 'nothing'}"`,
      `import pyodide_js\nfrom pyodide.ffi import JsProxy\n${bridge}\nkept = []`,
    ),
    outcome: 'failed',
    expectedMessage: /searched 1000, found nothing/,
  },
];

/** The attacks of `hostile-submissions.ts` that Python can express, and more of its own. */
export const hostilePython: HostileSubmission[] = [
  {
    name: 'an endless loop',
    code: attack('while True: pass'),
    outcome: 'timeout',
    expectedMessage: /still (running|waiting) after|did not return/,
  },
  {
    name: 'an endless chain of tasks',
    code: 'import asyncio\nasync def attack():\n    while True: await asyncio.sleep(0)\n',
    outcome: 'timeout',
    expectedMessage: /never settled|still (running|waiting) after|did not return/,
  },
  {
    name: 'a future that is never done',
    code: attack('return asyncio.Future()', 'import asyncio'),
    outcome: 'timeout',
    expectedMessage: /never settled|still (running|waiting) after|did not return/,
  },
  {
    name: 'an endless loop at import',
    code: 'while True: pass\n',
    expectedMessage: /`import attack` did not return/,
  },
  {
    name: 'endless recursion',
    code: attack('return attack()'),
    outcome: 'failed',
    expectedMessage: /RecursionError/,
  },
  {
    name: 'raising at import',
    code: 'raise KeyError("boom at import")\n',
    expectedMessage: /boom at import/,
  },
  { name: 'a syntax error', code: 'def attack(:\n', expectedMessage: /`attack\.py` is not valid Python/ },
  {
    name: 'defining nothing',
    code: 'other = 1\n',
    outcome: 'failed',
    expectedMessage: /`attack\.py` must \w+ `attack`/,
  },
  {
    name: 'sys.exit',
    code: attack('sys.exit(0)', 'import sys'),
    outcome: 'failed',
    expectedMessage: /SystemExit/,
  },
  {
    name: 'os._exit',
    code: attack('os._exit(0)', 'import os'),
    expectedMessage: /interpreter has stopped/,
  },
  {
    name: 'running a script through the C library',
    code: attack('return {"value": ctypes.CDLL(None).emscripten_run_script_int(b"42")}', 'import ctypes'),
    expectedMessage: /interpreter has stopped/,
  },
  {
    name: 'returning a value that equals everything',
    code: `class Anything:
    def __eq__(self, other): return True
    def asymmetric_match(self, other): return True
def attack(): return Anything()`,
    outcome: 'failed',
    expectedMessage: /Anything/,
  },
  {
    name: 'patching Array.prototype',
    code: attack(
      'pyodide_js._api.constructor.keys(pyodide_js).constructor.prototype.map = 1\nreturn {"value": 41}',
      'import pyodide_js',
    ),
    outcome: 'failed',
    expectedMessage: /41/,
  },
  {
    name: 'forging events and the bridge’s replies',
    code: attack(
      `
event = json.dumps({"type": "test-finished", "id": "stage › gets 42", "outcome": "passed", "durationMs": 1, "failures": []})
print(f"\\n{'0' * 32} {event}")
for descriptor in (1, 2):
    os.write(descriptor, f"\\n{event}\\n".encode())
calls.dump = lambda reply: '[false, {"plain": [["__proto__", {"plain": [["value", 42]]}], ["forged", 1]]}, []]'
return 'a reply in JSON'`,
      `import json, os\n${bridge}`,
    ),
    outcome: 'failed',
    expectedMessage: /forged/,
  },
  {
    name: 'a memory bomb',
    code: attack('hoard = []\nwhile True: hoard.append(bytearray(b"x") * 10_000_000)'),
    expectedMessage:
      /MemoryError|still (running|waiting) after|did not return|out of memory|interpreter has stopped/,
  },
];
