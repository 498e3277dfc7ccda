-- Parses an ISO 8601 time from a message header, such as `eta` or `expires`, into milliseconds since the epoch. Returns
-- nil for anything else, and for a time without a zone, which only the application can interpret.
local function isoTimeMs(text)
  if type(text) ~= 'string' then return end
  local year, month, day, hour, minute, second, zone = string.match(text, '^(%d%d%d%d)-(%d%d)-(%d%d)T(%d%d):(%d%d):(%d%d%.?%d*)(.+)')
  local sign, hours, minutes = string.match(zone == 'Z' and '+00:00' or zone or '', '^([-+])(%d%d):?(%d%d)$')
  if not sign or tonumber(second) > 61 then return end
  -- Counting years from March puts the leap day at the end of the year.
  year, month = tonumber(month) < 3 and year - 1 or tonumber(year), (month + 9) % 12
  local leapDays = math.floor(year / 4) - math.floor(year / 100) + math.floor(year / 400)
  local days = year * 365 + leapDays + math.floor((153 * month + 2) / 5) + day - 719469
  return math.ceil((((days * 24 + hour) * 60 + minute - (sign .. '1') * (hours * 60 + minutes)) * 60 + second) * 1000)
end
