// Draws a chosen picture while it uploads. The server's preview replaces it afterwards.
const WIDTH = 640;

let queue = Promise.resolve(); // one at a time, because ten decoded photos can exhaust a phone's memory

// Resolves to undefined if the browser can't read the file. The server may still read it, as with HEIC.
export const decode = (file, width) => createImageBitmap(file, { resizeWidth: width, resizeQuality: "high" }).catch(() => {});

async function draw(canvas, file) {
  const bitmap = await decode(file, WIDTH);
  if (!bitmap) return;
  Object.assign(canvas, { width: bitmap.width, height: bitmap.height });
  canvas.getContext("2d").drawImage(bitmap, 0, 0);
}

export const drawPreview = (canvas, file) => (queue = queue.then(() => draw(canvas, file)).catch(() => {}));
