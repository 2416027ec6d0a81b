// Reloads the page when the development server serves something newer, and shows a build's progress or its errors.
(() => {
  const loaded = document.currentScript.dataset.version;
  const events = new EventSource('/_dev/events');
  let panel;

  const colors = {
    status: { background: '#11202b', color: '#d2ebff', border: '1px solid #0072b2' },
    alert: { background: '#2b1113', color: '#ffd9d2', border: '1px solid #d55e00' },
  };

  /**
   * @param {string} text The empty string hides the panel.
   * @param {'status' | 'alert'} role
   */
  function show(text, role) {
    if (!panel) {
      panel = document.createElement('pre');
      panel.id = 'dev-build';
      Object.assign(panel.style, {
        position: 'fixed', inset: 'auto 12px 12px', zIndex: 1000, margin: 0, padding: '14px 18px',
        maxHeight: '60vh', overflow: 'auto', whiteSpace: 'pre-wrap', borderRadius: '8px',
        font: '13px/1.5 ui-monospace, monospace',
      });
      document.body.append(panel);
    }
    panel.setAttribute('role', role);
    Object.assign(panel.style, colors[role]);
    panel.hidden = !text;
    panel.textContent = text;
  }

  events.onmessage = (event) => {
    const state = JSON.parse(event.data);
    if (state.Building) {
      show(state.Step, 'status');
      return;
    }
    show(state.Error, 'alert');
    if (!state.Error && state.Version !== loaded) location.reload();
  };
})();
