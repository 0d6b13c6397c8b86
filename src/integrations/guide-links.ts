/** A plugin of the Markdown processor: links between pages of the guide, which in the repository are files. */
export const guideLinks = {
  name: 'guide-links',
  link(node: Readonly<Link>, context: Editor): void {
    const [, page, anchor = ''] = /^([\w-]+)\.md(#.*)?$/.exec(node.url) ?? [];
    if (page !== undefined) context.setProperty(node, 'url', `/guide/${page}/${anchor}`);
  },
};

interface Link {
  type: 'link';
  url: string;
}
interface Editor {
  setProperty(node: Readonly<Link>, key: 'url', value: string): void;
}
