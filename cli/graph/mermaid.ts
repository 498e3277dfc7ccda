// Renders the graph of a Workflow as a Mermaid flowchart, for `arpeggio check --graph mermaid`.
import { parentsAmong } from '#core/runs/canvas/depends-on.ts';
import { formatElementRow, type GraphElement, type GraphRole } from '#core/runs/canvas/graph-element.ts';

/** The node ids at which arrows enter and leave a drawn element. */
interface Endpoints {
  readonly entries: readonly string[];
  readonly exits: readonly string[];
}

const handlerRoles: ReadonlySet<GraphRole> = new Set(['link', 'linkError', 'finally']);

/** Returns the Mermaid source of a graph. Most code hosts render it in Markdown. */
export function renderMermaid(root: GraphElement): string {
  const drawing = new Drawing();
  drawing.draw(root);
  return `${['flowchart TD', ...drawing.lines].join('\n')}\n`;
}

class Drawing {
  readonly lines: string[] = [];
  #nodeCount = 0;

  draw(element: GraphElement): Endpoints {
    const members = element.children.filter(({ role }) => !handlerRoles.has(role));
    const ends = element.template === undefined ? this.#bodyWithRetry(element, members) : this.#box(element, members);
    for (const handler of element.children.filter(({ role }) => handlerRoles.has(role))) {
      const isSingleTask = handler.kind === 'task' && handler.children.length === 0;
      const entries = isSingleTask ? [this.#node(handler.label, ['([', '])'])] : this.draw(handler).entries;
      for (const exit of ends.exits)
        for (const id of entries) this.lines.push(`  ${exit} -. ${handler.role} .-> ${id}`);
    }
    return ends;
  }

  #bodyWithRetry(element: GraphElement, members: readonly GraphElement[]): Endpoints {
    const drawBody = (): Endpoints => this.#body(element, members);
    return isRetriedComposite(element) ? this.#subgraph(titleOf(element), drawBody) : drawBody();
  }

  #body(element: GraphElement, members: readonly GraphElement[]): Endpoints {
    switch (element.kind) {
      case 'task':
        return this.#single(titleOf(element), ['[', ']']);
      case 'wait':
        return this.#single(titleOf(element), ['{{', '}}']);
      case 'chain':
        return this.#sequence(members.map((member) => () => this.draw(member)));
      case 'group':
        return this.#parallel(members);
      case 'chord':
        return this.#sequence([
          () => this.#parallel(members.filter(({ role }) => role === 'header')),
          ...members.filter(({ role }) => role === 'body').map((body) => () => this.draw(body)),
        ]);
      case 'map':
        return this.#box(element, members);
      case 'repeat':
        return this.#repeat(element, members);
    }
  }

  /** A map, a repeat, or the copy of a template. */
  #box(element: GraphElement, members: readonly GraphElement[]): Endpoints {
    const title = titleOf(element);
    if (members.length === 0) return this.#single(title, ['[[', ']]']);
    return this.#subgraph(title, () => this.#sequence(members.map((member) => () => this.draw(member))));
  }

  /** Draws the body once, with an arrow from its end back to its start. */
  #repeat(element: GraphElement, members: readonly GraphElement[]): Endpoints {
    const ends = this.#box(element, members);
    this.lines.push(`  ${ends.exits[0]} -. again .-> ${ends.entries[0]}`);
    return ends;
  }

  #subgraph(title: string, drawContents: () => Endpoints): Endpoints {
    this.lines.push(`  subgraph ${this.#nextId()}["${escaped(title)}"]`);
    const ends = drawContents();
    this.lines.push('  end');
    return ends;
  }

  #sequence(steps: readonly (() => Endpoints)[]): Endpoints {
    const [first, ...rest] = steps;
    if (first === undefined) return this.#single('nothing', ['((', '))']);
    const begun = first();
    let { exits } = begun;
    for (const step of rest) {
      const next = step();
      this.#join(exits, next.entries);
      ({ exits } = next);
    }
    return { entries: begun.entries, exits };
  }

  #parallel(members: readonly GraphElement[]): Endpoints {
    const ends = members.map((member) => this.draw(member));
    if (ends.length === 0) return this.#single('empty', ['((', '))']);
    const parents = parentsAmong(members);
    for (const [at, { entries }] of ends.entries())
      this.#join(
        (parents[at] ?? []).flatMap((parent) => ends[parent]?.exits ?? []),
        entries,
      );
    const awaited = new Set(parents.flat());
    return {
      entries: ends.flatMap(({ entries }, at) => (members[at]?.dependsOn === undefined ? entries : [])),
      exits: ends.flatMap(({ exits }, at) => (awaited.has(at) ? [] : exits)),
    };
  }

  /** Connects nodes. Many-to-many connections go through a junction node, so that arrows do not clutter the drawing. */
  #join(exits: readonly string[], entries: readonly string[]): void {
    if (exits.length > 1 && entries.length > 1) {
      const point = this.#node(' ', ['((', '))']);
      this.#join(exits, [point]);
      this.#join([point], entries);
      return;
    }
    for (const exit of exits) for (const entry of entries) this.lines.push(`  ${exit} --> ${entry}`);
  }

  #single(text: string, shape: readonly [string, string]): Endpoints {
    const id = this.#node(text, shape);
    return { entries: [id], exits: [id] };
  }

  #node(text: string, [open, close]: readonly [string, string]): string {
    const id = this.#nextId();
    this.lines.push(`  ${id}${open}"${escaped(text)}"${close}`);
    return id;
  }

  #nextId(): string {
    this.#nodeCount += 1;
    return `s${this.#nodeCount}`;
  }
}

/** A chain, group or chord has no label of its own, so it needs a box to show what its `retry` covers. */
function isRetriedComposite({ isRetried, kind }: GraphElement): boolean {
  return isRetried === true && (kind === 'chain' || kind === 'group' || kind === 'chord');
}

/** The label of a node. It omits the element's role and dependencies, because the arrows show them. */
function titleOf({ dependsOn: _, ...element }: GraphElement): string {
  return formatElementRow({ ...element, role: 'member' });
}

function escaped(text: string): string {
  return text.replaceAll('&', '#amp;').replaceAll('"', '#quot;').replaceAll('<', '#lt;').replaceAll('>', '#gt;');
}
