// A phone's floating Post button gives way while the reader scrolls down. The first scroll loads this module.
const MIN_DISTANCE = 12; // pixels; a resting finger moves the page by less

const button = document.querySelector(".side .compose");
let lastTop = scrollY;

document.addEventListener("scroll", () => {
  if (Math.abs(scrollY - lastTop) < MIN_DISTANCE) return;
  // Safari scrolls beyond both ends of a page, and bounces back.
  const isAtAnEnd = scrollY < MIN_DISTANCE || scrollY + innerHeight > document.documentElement.scrollHeight - MIN_DISTANCE;
  button?.classList.toggle("away", scrollY > lastTop && !isAtAnEnd);
  lastTop = scrollY;
});
