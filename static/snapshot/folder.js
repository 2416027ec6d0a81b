// Finds etcd's database in a folder that was dropped on the page.

/**
 * @param {FileSystemDirectoryEntry} folder
 * @param {string} path
 * @returns {Promise<File[]>} the file at a path, or nothing
 */
function fileAt(folder, path) {
  return new Promise(resolve => {
    const missing = () => resolve([]);
    folder.getFile(path, {}, entry => {
      /** @type {FileSystemFileEntry} */ (entry).file(file => resolve([file]), missing);
    }, missing);
  });
}

/**
 * Looks in the same places as snapshot.FindDatabase.
 * @param {FileSystemDirectoryEntry} folder
 * @returns {Promise<File[]>}
 */
export async function databasesIn(folder) {
  for (const path of ['member/snap/db', 'snap/db', 'db']) {
    const found = await fileAt(folder, path);
    if (found.length) return found;
  }
  const reader = folder.createReader();
  const found = [];
  for (;;) {
    /** @type {FileSystemEntry[]} */
    const batch = await new Promise(resolve => reader.readEntries(resolve, () => resolve([])));
    if (!batch.length) return found;
    for (const child of batch) {
      if (child.isDirectory) found.push(...await fileAt(folder, `${child.name}/member/snap/db`));
    }
  }
}
