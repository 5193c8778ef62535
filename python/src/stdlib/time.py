"""The node's clock, which starts at 1970-01-01 00:00 UTC."""

perf_counter = monotonic

def time_ns(): return round(time() * 1e6) * 1000
def monotonic_ns(): return round(monotonic() * 1e6) * 1000
def sleep(seconds): _refuse("time.sleep()", "A node cannot wait; on_tick() is called again in a second")

def strftime(format, *moment):
    return _refuse("time.strftime() with a time tuple") if moment else _format(format, time())

def _format(pattern, seconds):
    days, seconds = int(seconds // 86400), int(seconds // 1 % 86400)
    # A skewed clock can be before the start.
    if not -31 <= days < 31:
        _refuse("formatting a time more than a month from the start")
    year, month, day = ("1970", "01", f"{days + 1:02}") if days >= 0 else ("1969", "12", f"{days + 32:02}")
    hour = seconds // 3600
    clock = "%02d:%02d:%02d" % (hour, seconds // 60 % 60, seconds % 60)
    codes = {
        "F": f"{year}-{month}-{day}", "Y": year, "y": year[2:], "m": month, "d": day, "b": "Dec" if days < 0 else "Jan",
        "T": clock, "X": clock, "H": clock[:2], "M": clock[3:5], "S": clock[6:], "I": f"{hour % 12 or 12:02}",
        "p": "AM" if hour < 12 else "PM", "z": "+0000", "Z": "UTC",
    }
    text, *fields = pattern.split("%")
    for field in fields:
        text += (codes.get(field[:1]) or _refuse(f"the time format '%{field[:1]}'")) + field[1:]
    return text
