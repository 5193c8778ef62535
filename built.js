// When the page beside this was built, for www/boot.js.
self.builtAt = 1799578342;
