#include "base/gotimelayout.h"

#include "base/asciitext.h"

#include <algorithm>
#include <array>
#include <span>

namespace mdash::tmpl {

namespace {

/// Each word comes before the words that are its prefixes.
constexpr std::string_view layoutWords[] = {"January", "Jan",     "Monday",    "Mon",    "MST",   "2006",    "__2",       "002",    "01",
                                            "02",      "03",      "04",        "05",     "06",    "15",      "_2",        "1",      "2",
                                            "3",       "4",       "5",         "PM",     "pm",    "-070000", "-07:00:00", "-07:00", "-0700",
                                            "-07",     "Z070000", "Z07:00:00", "Z07:00", "Z0700", "Z07"};
constexpr std::array<std::string_view, 12> layoutMonths{"January", "February", "March",     "April",   "May",      "June",
                                                        "July",    "August",   "September", "October", "November", "December"};
constexpr std::array<std::string_view, 7> layoutWeekdays{"Sunday", "Monday", "Tuesday", "Wednesday", "Thursday", "Friday", "Saturday"};

bool isBetweenAt(std::string_view text, std::size_t at, char first, char last)
{
    return at < text.size() && text[at] >= first && text[at] <= last;
}

bool isFractionWord(std::string_view word)
{
    return word.starts_with('.') || word.starts_with(',');
}

/// The layout element at the start of @p layout, such as `Jan` or `.000`. Empty if the first character is literal.
std::string_view layoutWordAt(std::string_view layout)
{
    if (isFractionWord(layout) && layout.size() > 1 && (layout[1] == '0' || layout[1] == '9')) {
        const std::size_t end = layout.find_first_not_of(layout[1], 1);
        return isBetweenAt(layout, end, '0', '9') ? std::string_view() : layout.substr(0, end);
    }
    const auto *word = std::ranges::find_if(layoutWords, [&](std::string_view each) { return layout.starts_with(each); });
    if (word == std::end(layoutWords) || layout.starts_with("_2006"))
        return {};
    return (*word == "Jan" || *word == "Mon") && isBetweenAt(layout, 3, 'a', 'z') ? std::string_view() : *word; // "Month" is literal
}

std::string withDigits(int number, std::size_t digits, char filler = '0')
{
    const std::string text = std::to_string(number);
    return std::string(digits - std::min(digits, text.size()), filler) + text;
}

std::string fractionText(int millis, std::string_view word)
{
    constexpr std::size_t maxLength = 10;
    std::string fraction = word[0] + withDigits(millis, 3);
    fraction.resize(std::min(word.size(), maxLength), '0');
    if (word[1] == '9')
        fraction.erase(fraction.find_last_not_of('0') + 1);
    return fraction.size() > 1 ? fraction : std::string();
}

std::string offsetText(int offset, std::string_view word)
{
    if (word.front() == 'Z' && offset == 0)
        return "Z";
    const std::string colon = word.find(':') == std::string_view::npos ? "" : ":";
    const int seconds = std::abs(offset);
    const std::string text = (offset < 0 ? "-" : "+") + withDigits(seconds / 3'600, 2) + colon + withDigits(seconds / 60 % 60, 2) + colon +
                             withDigits(seconds % 60, 2);
    return text.substr(0, word.size());
}

std::string layoutWordText(std::string_view word, const Time &time, QDate date, QTime clock)
{
    const std::size_t nameLength = word.size() > 3 ? std::string_view::npos : 3;
    const char filler = word.front() == '_' ? ' ' : '0';
    if (isFractionWord(word))
        return fractionText(clock.msec(), word);
    if (word.starts_with("Jan") || word.starts_with("Mon"))
        return std::string((word.front() == 'J' ? monthName(date.month()) : weekdayName(date.dayOfWeek() % 7)).substr(0, nameLength));
    if (word == "MST")
        return time.zone.empty() ? offsetText(time.offset, "-0700") : time.zone;
    if (word == "PM" || word == "pm")
        return clock.hour() >= 12 ? std::string(word) : word == "PM" ? "AM" : "am";
    if (word.front() == '-' || word.front() == 'Z')
        return offsetText(time.offset, word);
    const int year = std::max(date.year(), 0); // Qt has no year 0
    if (word == "2006" || word == "15")
        return withDigits(word == "15" ? clock.hour() : year, word.size());
    if (word.size() == 3)
        return withDigits(date.dayOfYear(), 3, filler);
    const int byLastDigit[] = {date.month(), date.day(), (clock.hour() + 11) % 12 + 1, clock.minute(), clock.second(), year % 100};
    return withDigits(byLastDigit[word.back() - '1'], word.size(), filler);
}

/// Parses a text element by element. After the first mismatch, there is no result.
class TimeReader
{
public:
    explicit TimeReader(std::string_view text) : m_rest(text) {}

    std::optional<Time> read(std::string_view layout)
    {
        while (!layout.empty() && m_fits) {
            const std::string_view word = layoutWordAt(layout);
            if (word.empty() && layout.front() == ' ') { // any run of spaces matches any other
                m_fits = m_rest.empty() || m_rest.front() == ' ';
                layout.remove_prefix(std::min(layout.find_first_not_of(' '), layout.size()));
                while (take(" ")) {
                }
            } else if (word.empty()) {
                m_fits = take(layout.substr(0, 1));
                layout.remove_prefix(1);
            } else {
                layout.remove_prefix(word.size());
                readWord(word, layout);
            }
        }
        return m_fits && m_rest.empty() ? time() : std::nullopt;
    }

private:
    bool take(std::string_view text)
    {
        const bool exists = m_rest.starts_with(text);
        m_rest.remove_prefix(exists ? text.size() : 0);
        return exists;
    }

    int takeNumber(std::size_t minDigits, std::size_t maxDigits)
    {
        int number = 0;
        std::size_t count = 0;
        for (; count < maxDigits && isBetweenAt(m_rest, count, '0', '9'); ++count)
            number = number * 10 + (m_rest[count] - '0');
        m_fits = m_fits && count >= minDigits;
        m_rest.remove_prefix(count);
        return number;
    }

    /// Returns the index in @p names.
    int takeName(std::span<const std::string_view> names, bool isShort)
    {
        for (std::size_t i = 0; i < names.size(); ++i) {
            const std::string_view name = isShort ? names[i].substr(0, 3) : names[i];
            if (lowered(m_rest.substr(0, name.size())) == lowered(name)) {
                m_rest.remove_prefix(name.size());
                return static_cast<int>(i);
            }
        }
        m_fits = false;
        return 0;
    }

    /// @p digits is 0 if the fraction is optional and of any length.
    void readFraction(std::size_t digits)
    {
        const bool exists = isFractionWord(m_rest) && isBetweenAt(m_rest, 1, '0', '9');
        const std::size_t found = exists ? std::min(m_rest.find_first_not_of("0123456789", 1), m_rest.size()) - 1 : 0;
        m_fits = m_fits && found >= digits;
        if (!exists || !m_fits)
            return;
        const std::size_t taken = digits > 0 ? digits : found;
        m_milli = std::stoi((std::string(m_rest.substr(1, taken)) + "00").substr(0, 3));
        m_rest.remove_prefix(1 + taken);
    }

    void readOffset(std::string_view word)
    {
        if (word.front() == 'Z' && take("Z"))
            return;
        const int sign = take("-") ? -1 : take("+") ? 1 : 0;
        const bool hasColons = word.find(':') != std::string_view::npos;
        const std::size_t parts = hasColons ? word.size() / 3 : word.size() / 2;
        int seconds = 0;
        for (std::size_t i = 0; i < 3; ++i) {
            const bool isSeparated = i == 0 || i >= parts || !hasColons || take(":");
            const int number = i < parts ? takeNumber(2, 2) : 0;
            m_fits = m_fits && isSeparated && sign != 0 && number <= (i == 0 ? 24 : 60);
            seconds = seconds * 60 + number;
        }
        m_offset = sign * seconds;
    }

    void readZone()
    {
        const std::size_t letters = std::min(m_rest.find_first_not_of("ABCDEFGHIJKLMNOPQRSTUVWXYZ"), m_rest.size());
        m_fits = letters == 3 || ((letters == 4 || letters == 5) && m_rest[letters - 1] == 'T');
        m_zone = m_rest.substr(0, letters);
        m_rest.remove_prefix(letters);
    }

    void readNumber(std::string_view word)
    {
        for (std::size_t i = 1; word.front() == '_' && i < word.size(); ++i)
            take(" ");
        const int number = takeNumber(word.front() == '0' || word == "2006" ? word.size() : 1, std::max<std::size_t>(word.size(), 2));
        if (word == "2006" || word == "06")
            m_year = word == "2006" ? number : number + (number >= 69 ? 1900 : 2000);
        else if (word.size() == 3)
            m_dayOfYear = number;
        else if (word == "15")
            m_hour = number;
        else
            *std::array{&m_month, &m_day, &m_hour, &m_minute, &m_second}.at(static_cast<std::size_t>(word.back() - '1')) = number;
        m_fits = m_fits && (word.back() != '3' || number <= 12);
    }

    void readWord(std::string_view word, std::string_view following)
    {
        if (isFractionWord(word)) {
            readFraction(word[1] == '0' ? word.size() - 1 : 0);
        } else if (word.starts_with("Jan")) {
            m_month = 1 + takeName(layoutMonths, word.size() == 3);
        } else if (word.starts_with("Mon")) {
            takeName(layoutWeekdays, word.size() == 3);
        } else if (word == "MST") {
            readZone();
        } else if (word == "PM" || word == "pm") {
            m_isAfternoon = take(word);
            m_fits = *m_isAfternoon || take(word == "PM" ? "AM" : "am");
        } else if (word.front() == '-' || word.front() == 'Z') {
            readOffset(word);
        } else {
            readNumber(word);
            if ((word == "5" || word == "05") && !isFractionWord(layoutWordAt(following)))
                readFraction(0);
        }
    }

    [[nodiscard]] std::optional<Time> time() const
    {
        const int year = m_year == 0 ? -1 : m_year; // Qt has no year 0
        const QDate date = m_dayOfYear ? QDate(year, 1, 1).addDays(*m_dayOfYear - 1) : QDate(year, m_month, m_day);
        const int hour = m_isAfternoon && m_hour <= 12 ? m_hour % 12 + (*m_isAfternoon ? 12 : 0) : m_hour;
        const QTime clock(hour, m_minute, m_second, m_milli);
        if (date.year() != year || !clock.isValid())
            return std::nullopt;
        const qint64 millis = QDateTime(date, clock, Qt::UTC).toMSecsSinceEpoch() - qint64{m_offset} * 1'000;
        return m_offset == 0 && (m_zone.empty() || m_zone == "UTC") ? Time{millis} : Time{millis, m_offset, m_zone, {}};
    }

    std::string_view m_rest;
    bool m_fits = true;
    int m_year = 0, m_month = 1, m_day = 1, m_hour = 0, m_minute = 0, m_second = 0, m_milli = 0, m_offset = 0;
    std::optional<int> m_dayOfYear;
    std::optional<bool> m_isAfternoon;
    std::string m_zone;
};

} // namespace

std::string formatTime(const Time &time, std::string_view layout)
{
    const QDateTime wall = time.wallClock();
    const QDate date = wall.date();
    const QTime clock = wall.time();
    std::string text;
    while (!layout.empty()) {
        const std::string_view word = layoutWordAt(layout);
        if (word.empty())
            text += layout.front();
        else
            text += layoutWordText(word, time, date, clock);
        layout.remove_prefix(std::max<std::size_t>(word.size(), 1));
    }
    return text;
}

std::optional<Time> parseTime(std::string_view text, std::string_view layout)
{
    return TimeReader(text).read(layout);
}

std::string_view monthName(int month)
{
    return layoutMonths.at(static_cast<std::size_t>(month - 1));
}

std::string_view weekdayName(int weekday)
{
    return layoutWeekdays.at(static_cast<std::size_t>(weekday));
}

} // namespace mdash::tmpl
