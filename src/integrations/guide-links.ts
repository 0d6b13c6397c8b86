/** A Markdown plugin that turns links between the guide's `.md` files into links between its pages. */
export const guideLinks = {
  name: 'guide-links',
  link(node: Readonly<LinkNode>, context: PluginContext): void {
    const [, page, anchor = ''] = /^([\w-]+)\.md(#.*)?$/.exec(node.url) ?? [];
    if (page !== undefined) context.setProperty(node, 'url', `/guide/${page}/${anchor}`);
  },
};

interface LinkNode {
  type: 'link';
  url: string;
}
interface PluginContext {
  setProperty(node: Readonly<LinkNode>, key: 'url', value: string): void;
}
