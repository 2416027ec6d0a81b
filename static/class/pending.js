// Tells whether a page has a class to join or resume, without loading the class's scripts.

export function hasClass() {
  if (location.hash.startsWith('#class=')) return true;
  try {
    return sessionStorage.getItem('etcdscope.class') || localStorage.getItem('etcdscope.agenda') ||
      Object.keys(localStorage).some(key => /^etcdscope\.class\.\w+\.teacher$/.test(key));
  } catch {
    return false;
  }
}
