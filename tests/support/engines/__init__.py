"""WebKit and Firefox, driven by Selenium. Playwright can drive only its own builds of them."""
