export default {
  title: 'Raft',
  head: [['script', { src: 'https://YOUR-HOST/etcd-scope.js', defer: '' }]],
  vue: { template: { compilerOptions: { isCustomElement: tag => tag === 'etcd-scope' } } },
  markdown: { lineNumbers: true },
  transformHead: () => [['script', { src: 'https://YOUR-HOST/etcd-run.js', defer: '' }]],
  themeConfig: { search: { provider: 'local' } },
};
