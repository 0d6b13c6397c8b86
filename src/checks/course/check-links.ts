import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { unescape } from 'node:querystring';
import { nodesOf, type MdxNode } from '../../loaders/lessons/mdx-tree.ts';
import { courseRoot } from '../../loaders/root.ts';
import { nearest } from '../../loaders/nearest.ts';
import { headingsOf, type ParsedText, type SiteMap } from './site-map.ts';

/** Links of a text that lead to no page, file or anchor of the site, and pictures that are not there. */
export function judgeLinks({ tree, file, url }: ParsedText, site: SiteMap): string[] {
  return nodesOf(tree).flatMap((node) => {
    const link = linkOf(node);
    if (link === undefined || /^[a-z][a-z\d+.-]*:|^\/\//i.test(link)) return [];
    const isBeside = node.type === 'image' && !link.startsWith('/');
    const fault = isBeside ? pictureFault(link, file) : faultOf(link, url, site);
    return fault === undefined ? [] : [`\`${file}:${String(node.line)}\`: ${fault}`];
  });
}

/** Former anchors that lead to no heading, or that a heading still has. */
export function judgeFormerAnchors({ tree, file, formerAnchors = {} }: ParsedText): string[] {
  const headings = headingsOf(tree);
  return Object.entries(formerAnchors).flatMap(([former, now]) => {
    const place = `\`${file}\`: \`formerAnchors\``;
    if (headings.includes(former))
      return [`${place} has \`${former}\`, which is still a heading: take it out`];
    if (headings.includes(now)) return [];
    return [`${place} leads to \`${now}\`, which is no heading: name the anchor that its section has now`];
  });
}

const pictureFault = (link: string, file: string): string | undefined =>
  existsSync(join(courseRoot, dirname(file), unescape(link)))
    ? undefined
    : `there is no picture \`${link}\`: mend its path, which begins at this file`;

/** Where a link or a picture leads, be it written as Markdown or as a tag. */
function linkOf({ type, name, url, attributes = [] }: MdxNode): string | undefined {
  if (type === 'link' || type === 'definition' || type === 'image') return url;
  const wanted = name === 'a' ? 'href' : name === 'img' ? 'src' : undefined;
  if (wanted === undefined) return undefined;
  const value = attributes.find((attribute) => attribute.name === wanted)?.value;
  return typeof value === 'string' ? value : undefined;
}

function faultOf(link: string, from: string, site: SiteMap): string | undefined {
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
