-- Whether a string from `encodeTrafficRules` says that its queue has `throttle`.
local function hasThrottle(rule) return string.find(rule or '', '^%d+ %d+ %d+ %d+ 2') ~= nil end
