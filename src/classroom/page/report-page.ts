import type { Kata } from '../../domain/kata.ts';
import type { Failure, StageReport, TestReport } from '../../domain/report.ts';
import { titleOf } from '../../checks/kata/rules/check-reports.ts';
import type { Entry } from '../ledger.ts';
import { allPoints } from '../points.ts';
import type { Standing } from '../standing.ts';
import { anchor, code } from './code.ts';
import { html } from './html.ts';
import type { Html } from './html.ts';
import { count, layout, words } from './layout.ts';

/** The page of one submission: its verdict as the learner sees it, and their code. */
export function reportPage({ report, files, problem }: Entry, standing: Standing, kata: Kata): string {
  const { submission, points, notes, source } = standing;
  const titles = new Map(kata.stages.map(({ id, title }) => [id, title]));
  const worth = points === null ? '' : `, ${String(points)} of ${String(allPoints(kata))} points`;
  const body = html`<p class="back"><a href="../index.html">The class</a></p>
    <h1>${submission}</h1>
    <p class="standfirst">${kata.title}${worth}</p>
    ${[...notes, ...(problem === undefined ? [] : [problem])].map((text) => html`<p>${words(text)}</p>`)}
    ${report?.death ? failureView(report.death) : ''}
    ${report?.stages.map((stage) => stageView(stage, titles.get(stage.id) ?? stage.id))}
    <h2>The code</h2>
    ${Object.keys(files).length === 0 ? html`<p>It is the starter’s, unchanged.</p>` : code(files)}
    <p class="soft">From ${source}</p>`;
  return layout(`${submission}: ${kata.title}`, '../', body);
}

const verdicts = { passed: 'passed', failed: 'failed', pending: 'had no turn', running: 'had no turn' };

function stageView({ id, state, tests, failures }: StageReport, title: string): Html {
  const [bad, good] = [tests.filter(isBad), tests.filter((test) => !isBad(test))];
  return html`<section class="stage" id="stage-${id}">
    <h2><i data-state="${state}"></i> ${title} <small>${verdicts[state]}</small></h2>
    ${failures.map(failureView)}
    ${bad.map(
      (test) =>
        html`<h3>${titleOf(test)}</h3>
          ${test.failures.map(failureView)}${test.failures.length === 0 ? html`<p>It had no turn.</p>` : ''}`,
    )}
    ${
      good.length > 0
        ? html`<details>
            <summary>${count(good.length, 'test')} passed</summary>
            <ul>
              ${good.map((test) => html`<li>${titleOf(test)}</li> `)}
            </ul>
          </details>`
        : ''
    }
  </section> `;
}

const isBad = ({ outcome }: TestReport): boolean => outcome !== 'passed';

const failureView = ({ message, story, expected, received, why, location }: Failure): Html =>
  html`<div class="failure">
    <p>${words(message)}</p>
    ${
      story && story.length > 0
        ? html`<ol>
            ${story.map((step) => html`<li><code>${step}</code></li> `)}
          </ol>`
        : ''
    }
    ${
      expected !== undefined || received !== undefined
        ? html`<dl>${value('Expected', expected)}${value('Received', received)}</dl>`
        : ''
    }
    ${why === undefined ? '' : html`<p>${words(why)}</p>`}
    ${
      location
        ? html`<p>
            <a href="#${anchor(location.file, location.line)}">${location.file}, line ${location.line}</a>
          </p>`
        : ''
    }
  </div>`;

const value = (label: string, text?: string): Html | string =>
  text === undefined
    ? ''
    : html`<dt>${label}</dt>
        <dd><pre>${text}</pre></dd>`;
