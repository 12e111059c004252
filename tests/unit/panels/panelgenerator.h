#pragma once

#include "panelfixture.h"

#include "frames/comparisonframes.h"
#include "frames/reducers.h"
#include "frames/transformations.h"
#include "panels/upgrade/jsontree.h"
#include "panels/views/builtinoptions.h"
#include "panels/views/viewdata.h"
#include "panels/views/viewtable.h"
#include "support/corpus.h"
#include "support/sourcepath.h"

#include <array>

namespace mdash::test {

/// The patterns of tests/vectors/generatedoptions.json, and the options that the product declares. In a pattern, an object gives some of
/// its members, an array some of its elements, `a|b` one of the words, and `@name` an element of that pool.
struct OptionPatterns
{
    std::map<std::string, JsonTree, std::less<>> pools;
    std::vector<JsonTree> panels, steps;

    OptionPatterns()
    {
        const QByteArray text = fileContent(sourcePath(u"tests/vectors/generatedoptions.json"));
        const JsonTree file(JsonDocument::parse(text.toStdString()).value().root());
        pools.insert(file["pools"].members().begin(), file["pools"].members().end());
        pools["@reducer"].append("p95");
        for (const ReducerInfo &reducer : knownReducers())
            pools["@reducer"].append(reducer.id);
        std::map<std::string, int> unitsOfKernel;
        for (const UnitDefinition &each : knownUnits()) {
            if (++unitsOfKernel[each.unit.kernel] <= 4)
                pools["@unit"].append(each.unit.id);
        }
        for (const std::string_view id : knownTransformations())
            steps.push_back(JsonTree::object({{"id", id}, {"options", optionsOf(id, file["transformations"], transformationChoices())}}));
        for (const std::string_view type : supportedPanelTypes()) {
            JsonTree options = optionsOf(type, file["panels"], declaredOptionsOf(type).choices), config = file["fieldConfig"];
            config.at("defaults").set("custom", options.take("custom"));
            panels.push_back(JsonTree::object({{"type", type}, {"options", options}, {"fieldConfig", config}}));
        }
    }

private:
    static JsonTree optionsOf(std::string_view owner, const JsonTree &written, std::span<const OptionChoice> choices)
    {
        JsonTree options;
        for (const auto &[owners, pattern] : written.members()) {
            if (isListedIn(owner, owners))
                options = pattern;
        }
        for (const OptionChoice &choice : choices) {
            if (isListedIn(owner, choice.owners))
                declare(options, choice.path, choice.known.empty() ? "@reducer" : choice.known);
        }
        return options;
    }

    static void declare(JsonTree &node, std::string_view path, std::string_view values)
    {
        const std::string_view key = path.substr(0, path.find('.')), rest = path.substr(std::min(key.size() + 1, path.size()));
        if (path.empty()) {
            node = values;
        } else if (key != "*") {
            declare(node.at(key), rest, values);
        } else if (node.isObject()) {
            for (auto &member : node.writableMembers())
                declare(member.second, rest, values);
        } else {
            declare(node.elements().empty() ? node.writableElements().emplace_back() : node.writableElements().back(), rest, values);
        }
    }
};

enum class PanelUse { View, Inspection, Data, AllRows };

struct GeneratedPanel
{
    std::string json;
    Frames frames;
    PanelUse use = PanelUse::View;
    DataChoice choice{};
    ViewContext context = PanelFixture::context();

    /// Uses up the frames.
    [[nodiscard]] PanelView build(const PanelModel &panel)
    {
        struct EncodingSink : RowSink
        {
            bool take(std::vector<TableRow> rows) override { return !jsonOf({.body = view::TableBody{.rows = std::move(rows)}}).empty(); }
        } sink;
        Scope scope;
        scope.set("n", ScopeValue::single("3"));
        scope.set("many", {.values = {"a", "b"}, .texts = {"All"}});
        ViewContext own = context;
        own.scope = &scope;
        own.inspect = use == PanelUse::Inspection;
        own.allRows = use == PanelUse::AllRows ? &sink : nullptr;
        const bool isData = use == PanelUse::Data || (use == PanelUse::AllRows && (panel.type != "table" || !choice.isFormatted));
        return isData ? buildDataView(panel, std::move(frames), choice, own) : buildPanelView(panel, std::move(frames), own);
    }
};

/// A seed gives the same panel on every machine.
class PanelGenerator
{
public:
    explicit PanelGenerator(quint32 seed) : m_state(seed) {}

    /// A @p large one has long names and texts, which multiply when they are copied for each row or field.
    GeneratedPanel panel(bool large)
    {
        const JsonTree &pattern = pick(patterns().panels);
        GeneratedPanel made;
        m_padding.assign(large ? 20'000 : 0, 'x');
        const Shape *shape = &shapeFor(pattern["type"].text());
        for (std::size_t count = oneIn(30) ? 0 : 1 + below(3); count > 0; --count) {
            made.frames.push_back(frame(*shape, large ? 300 : oneIn(40) ? 40 : below(6)));
            shape = oneIn(4) ? &shapeFor({}) : shape;
        }
        if (oneIn(20))
            std::ranges::move(asComparisonFrames(made.frames, Millis(60'000)), std::back_inserter(made.frames));
        made.json = "{";
        writeMembers(pattern, made.json);
        made.json += "\"transformations\":[";
        for (std::size_t count = below(4); count > 0; --count) {
            writeMembers(pick(patterns().steps), made.json += '{');
            write(oneIn(8) ? JsonTree("@frames") : JsonTree(), made.json += "\"filter\":");
            made.json += count > 1 ? "}," : "}";
        }
        made.json += "]}";
        made.use = oneIn(2) ? PanelUse::View : static_cast<PanelUse>(1 + below(3));
        made.choice = {oneIn(4) ? DataChoice::Stage::Query : DataChoice::Stage::Transformed, oneIn(2), oneIn(2)};
        made.context.width = pick(std::array{0, 1, 640, 640});
        if (oneIn(5)) {
            made.context.frame = static_cast<int>(below(5)) - 1;
            made.context.footerFilters = {{below(4), "a"}};
        }
        return made;
    }

private:
    struct Shape
    {
        std::string_view panels, type;
        std::vector<std::string> columns; // the first letter is the type
    };

    static const OptionPatterns &patterns()
    {
        static const OptionPatterns read;
        return read;
    }

    /// SplitMix64
    std::size_t below(std::size_t end)
    {
        std::uint64_t bits = m_state += 0x9e3779b97f4a7c15u;
        bits = (bits ^ (bits >> 30)) * 0xbf58476d1ce4e5b9u;
        bits = (bits ^ (bits >> 27)) * 0x94d049bb133111ebu;
        return (bits ^ (bits >> 31)) % end;
    }
    bool oneIn(std::size_t count) { return below(count) == 0; }
    template<class List>
    const typename List::value_type &pick(const List &list)
    {
        return list[below(list.size())];
    }

    const Shape &shapeFor(std::string_view panel)
    {
        static const std::vector<Shape> shapes{{"", "timeseries-multi", {"tTime", "nValue"}},
                                               {"", "timeseries-long", {"tTime", "shost", "nValue", "nload"}},
                                               {"", "table", {"shost", "nValue", "bup", "nmax"}},
                                               {"", "", {}},
                                               {"timeseries", "exemplar", {"tTime", "nValue", "straceID"}},
                                               {"heatmap|histogram", "heatmap-cells", {"txMax", "nyMin", "nyMax", "ncount"}},
                                               {"heatmap|histogram", "heatmap-rows", {"tTime", "n0.5", "n2", "n+Inf"}},
                                               {"heatmap", "heatmap-cells", {"txMin", "nyMin", "nCount"}},
                                               {"histogram", "", {"nxMin", "nxMax", "nValue"}},
                                               {"logs", "", {"tTime", "sLine", "slabels", "slevel"}},
                                               {"candlestick|trend|xychart", "", {"tTime", "nopen", "nclose", "nvolume"}},
                                               {"geomap", "", {"nlat", "nlon", "sgeohash", "scountry"}},
                                               {"nodeGraph", "", {"sid", "ssource", "starget", "nmainstat", "narc__a"}},
                                               {"traces", "", {"sspanID", "sparentSpanID", "nstartTime", "nduration", "stags"}}};
        for (int tries = panel.empty() ? 0 : 15; tries > 0; --tries) {
            if (const Shape &shape = pick(shapes); isListedIn(panel, shape.panels))
                return shape;
        }
        return shapes[below(oneIn(4) ? shapes.size() : 3)];
    }

    Column column(char type, std::size_t rows)
    {
        static constexpr auto oddNumbers =
            std::to_array<double>({0, -0.0, -1, 0.1, 1e15, 8e18, -8e18, 1.7e308, -1.7e308, 5e-324, NAN, INFINITY, -INFINITY});
        static constexpr auto oddTimes =
            std::to_array<std::int64_t>({0, -1, start, start, start + 1, start * 1'000'000, INT64_MIN, INT64_MAX});
        Column values(static_cast<FieldType>(std::string_view("tnsb").find(type)));
        const bool hasOdd = oneIn(3), hasNulls = oneIn(4);
        for (std::size_t row = 0; row < rows; ++row) {
            const bool isOdd = hasOdd && oneIn(2);
            if (hasNulls && oneIn(2))
                oneIn(4) ? values.appendAbsent() : values.appendNull();
            else if (type == 't')
                values.append(isOdd ? pick(oddTimes) : start + static_cast<std::int64_t>(row) * 60'000);
            else if (type == 'n')
                values.append(isOdd ? pick(oddNumbers) : static_cast<double>(below(10)));
            else if (type == 's')
                values.append(word(isOdd ? "@text" : "a|b|c") + m_padding);
            else
                values.append(oneIn(2));
        }
        return values;
    }

    Frame frame(const Shape &shape, std::size_t rows)
    {
        Frame made{word("||a b|a c"), word("A|A|B"), {}, {}};
        (shape.type == "exemplar" ? made.meta.resultType : made.meta.type) = shape.type;
        for (const std::string &name : shape.columns) {
            if (oneIn(15))
                continue;
            Field &added = made.fields.emplace_back(field(name.substr(1), column(oneIn(15) ? "tnsb"[below(4)] : name[0], rows)));
            m_columns.push_back(added.name);
            if (oneIn(20))
                added.name = word("@field");
            if (name[0] == 'n' && !oneIn(3))
                added.labels = Labels{{"host", word("a|b|c") + m_padding}, {"le", word("1|2|+Inf|NaN")}};
            if (oneIn(2))
                added.config.intervalMs = oneIn(4) ? pick(std::array{0.0, -1.0, 0.5, 1e300}) : 60'000;
            if (rows > 0 && oneIn(40))
                added.values.setNested(0, std::make_shared<Frame>(frame(shapeFor({}), rows / 2)));
        }
        if (!made.fields.empty() && oneIn(200))
            made.fields.back().values.appendNull();
        return made;
    }

    std::string word(std::string_view pattern)
    {
        if (pattern == "@column")
            return pick(m_columns);
        if (pattern.starts_with('@'))
            return word(pick(patterns().pools.at(std::string(pattern)).elements()).text());
        std::string_view chosen;
        for (std::size_t at = 0, count = 1; at <= pattern.size(); ++count) {
            const std::size_t end = std::min(pattern.find('|', at), pattern.size());
            chosen = oneIn(count) ? pattern.substr(at, end - at) : chosen;
            at = end + 1;
        }
        return std::string(chosen);
    }

    /// Each is followed by a comma.
    void writeMembers(const JsonTree &pattern, std::string &out, bool all = true)
    {
        for (const auto &[key, value] : pattern.members()) {
            if (!all && oneIn(pattern.members().size() > 4 ? 2 : 6))
                continue;
            JsonWriter(out).key(key[0] == '@' ? word(key) : key);
            write(value, out);
            out += ',';
        }
    }

    void write(const JsonTree &pattern, std::string &out)
    {
        const std::string_view text = oneIn(80) ? "@odd" : pattern.text();
        if (text.starts_with('@') && text != "@column")
            return write(pick(patterns().pools.at(std::string(text)).elements()), out);
        if (pattern.isString()) {
            JsonWriter(out).value(word(text));
        } else if (pattern.isObject()) {
            writeMembers(pattern, out += '{', false);
            out.resize(out.size() - (out.back() == ',' ? 1 : 0));
            out += '}';
        } else if (!pattern.elements().empty()) {
            write(pick(pattern.elements()), out += '[');
            while (oneIn(3))
                write(pick(pattern.elements()), out += ',');
            out += ']';
        } else {
            out += pattern.json();
        }
    }

    std::uint64_t m_state;
    std::string m_padding;
    std::vector<std::string> m_columns{""};
};

} // namespace mdash::test
