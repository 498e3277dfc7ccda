"""`unique` of a TaskQueue: a survivor reports its end, and the messages merged into it end in the same way."""
