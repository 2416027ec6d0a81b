const config = {
  title: 'Raft',
  head: [['script', { src: 'https://YOUR-HOST/etcd-scope.js', defer: '' }]],
  vue: { template: { compilerOptions: { isCustomElement: tag => tag === 'etcd-scope' } } },
  markdown: { lineNumbers: true },
  themeConfig: { search: { provider: 'local' } },
};

config.head.push(['script', { src: 'https://YOUR-HOST/etcd-run.js', defer: '' }]);
export default config;
