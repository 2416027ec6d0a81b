module.exports = {
  title: 'Raft',
  url: 'https://YOUR-SITE',
  baseUrl: '/',
  scripts: [{ src: 'https://YOUR-HOST/etcd-scope.js', defer: true }],
  presets: [['classic', { docs: { routeBasePath: '/' }, blog: false }]],
};

module.exports.scripts.push({ src: 'https://YOUR-HOST/etcd-run.js', defer: true });
