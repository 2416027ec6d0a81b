module.exports = {
  title: 'Raft',
  url: 'https://YOUR-SITE',
  baseUrl: '/',
  scripts: [{ src: 'https://YOUR-HOST/etcd-scope.js', defer: true }],
  headTags: [{ tagName: 'script', attributes: { src: 'https://YOUR-HOST/etcd-run.js', defer: 'defer' } }],
  presets: [['classic', { docs: { routeBasePath: '/' }, blog: false }]],
};
