// WebKit does not let a worker read blobs if its page was opened from a file, so the page reads them for it.

/** Returns a port for a worker to pass to readBlobsThrough. */
export function serveBlobs() {
  const { port1, port2 } = new MessageChannel();
  port1.onmessage = async ({ data: blob, ports: [reply] }) => {
    const bytes = await blob.arrayBuffer().catch(() => null);
    reply.postMessage(bytes, bytes ? [bytes] : []);
  };
  return port2;
}

/** @param {MessagePort} page */
export function readBlobsThrough(page) {
  Blob.prototype.arrayBuffer = function () {
    const { port1, port2 } = new MessageChannel();
    page.postMessage(this, [port2]);
    return new Promise((resolve, reject) => {
      port1.onmessage = ({ data: bytes }) => {
        port1.close();
        if (bytes) resolve(bytes);
        else reject(new Error('the file cannot be read'));
      };
    });
  };
}
