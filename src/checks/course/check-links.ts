import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { unescape } from 'node:querystring';
import { nodesOf, type MdxNode } from '../../loaders/lessons/mdx-tree.ts';
import { courseRoot } from '../../loaders/root.ts';
import { nearest } from '../../loaders/nearest.ts';
import { headingsOf, type ParsedText, type SiteMap } from './site-map.ts';

/** Links of a text that lead to no page, file or anchor of the site, and pictures that are not there. */
export function checkLinks({ tree, file, url }: ParsedText, site: SiteMap): string[] {
  return nodesOf(tree).flatMap((node) => {
    const link = linkOf(node);
    if (link === undefined || /^[a-z][a-z\d+.-]*:|^\/\//i.test(link)) return [];
    const isRelativeImage = node.type === 'image' && !link.startsWith('/');
    const problem = isRelativeImage ? imageProblem(link, file) : linkProblem(link, url, site);
    return problem === undefined ? [] : [`\`${file}:${String(node.line)}\`: ${problem}`];
  });
}

/** Former anchors that lead to no heading, or that a heading still has. */
export function checkFormerAnchors({ tree, file, formerAnchors = {} }: ParsedText): string[] {
  const headings = headingsOf(tree);
  return Object.entries(formerAnchors).flatMap(([former, current]) => {
    const location = `\`${file}\`: \`formerAnchors\``;
    if (headings.includes(former))
      return [`${location} has \`${former}\`, which is still a heading: take it out`];
    if (headings.includes(current)) return [];
    return [
      `${location} leads to \`${current}\`, which is no heading: name the anchor that its section has now`,
    ];
  });
}

const imageProblem = (link: string, file: string): string | undefined =>
  existsSync(join(courseRoot, dirname(file), unescape(link)))
    ? undefined
    : `there is no picture \`${link}\`: mend its path, which begins at this file`;

/** Where a link or a picture leads, be it written as Markdown or as a tag. */
function linkOf({ type, name, url, attributes = [] }: MdxNode): string | undefined {
  if (type === 'link' || type === 'definition' || type === 'image') return url;
  const attributeName = name === 'a' ? 'href' : name === 'img' ? 'src' : undefined;
  if (attributeName === undefined) return undefined;
  const value = attributes.find((attribute) => attribute.name === attributeName)?.value;
  return typeof value === 'string' ? value : undefined;
}

function linkProblem(link: string, from: string, site: SiteMap): string | undefined {
  if (link.startsWith('www.')) return `\`${link}\` leads to no page: did you mean \`https://${link}\`?`;
  const { pathname, hash } = new URL(link, `http://site${from}`);
  const path = unescape(pathname);
  if (!site.has(path)) {
    const [near = ''] = site.has(`${path}/`) ? [`${path}/`] : nearest(path, [...site.keys()], 1);
    return `\`${link}\` leads to no page: did you mean \`${near}\`?`;
  }
  const anchors = site.get(path);
  const anchor = unescape(hash.slice(1)).replace(/^(w-[^=]+)=.*/, '$1');
  if (anchor === '' || !anchors || anchors.has(anchor)) return undefined;
  const [near] = nearest(anchor, [...anchors], 1);
  return `\`${link}\` names no heading there${near === undefined ? '' : `: did you mean \`#${near}\`?`}`;
}
