#include "base/computation.h"
#include "panels/views/view.h"
#include "panels/views/viewbuilders.h"
#include "panels/views/viewhtml.h"

#include "base/utf8.h"
#include "panels/variables/interpolate.h"

#include <md4c-html.h>

#include <algorithm>

namespace mdash {
namespace {

constexpr std::size_t longestText = 1u << 20;

std::string_view takeLine(std::string_view &rest)
{
    const std::string_view line = rest.substr(0, rest.find('\n'));
    rest.remove_prefix(std::min(line.size() + 1, rest.size()));
    return line;
}

/// `--|:-:`, which stands below the heading of a table.
bool isTableRule(std::string_view line)
{
    return line.find_first_not_of(" \t\r|:-") == line.npos && line.find('|') != line.npos && line.find('-') != line.npos;
}

std::string withLongDashes(std::string_view rule)
{
    std::string text;
    for (const char c : rule) {
        if (c != '-')
            text += c;
        else if (!text.ends_with('-'))
            text += "---";
    }
    return text;
}

/// People write one dash a column and begin a table right below a sentence; the parser wants three dashes and a free line.
std::string withClearTables(std::string_view markdown)
{
    std::string text;
    bool isCode = false, inTable = false, isFree = true;
    while (!markdown.empty()) {
        const std::string_view line = takeLine(markdown);
        std::string_view rest = markdown;
        const std::string_view below = takeLine(rest);
        const bool isBlank = trimmed(line).empty();
        isCode = isCode != trimmed(line).starts_with("```");
        inTable = inTable && !isBlank;
        const bool isHeading = !isCode && !inTable && line.find('|') != line.npos && isTableRule(below);
        text.append(isHeading && !isFree ? "\n" : "").append(line) += '\n';
        if (isHeading) {
            text.append(withLongDashes(below)) += '\n';
            markdown = rest;
        }
        inTable = inTable || isHeading;
        isFree = isBlank;
    }
    return text;
}

/// Each reference repeats its link's address and title, and md_html() cannot be stopped. So their memory is asked for beforehand.
void reserveForLinks(const std::string &markdown, Computation &computation)
{
    struct Links
    {
        Computation &computation;
        std::size_t bytes = 0;
    } links{computation};
    MD_PARSER parser{};
    parser.flags = MD_DIALECT_GITHUB;
    parser.enter_block = parser.leave_block = [](MD_BLOCKTYPE, void *, void *) { return 0; };
    parser.leave_span = [](MD_SPANTYPE, void *, void *) { return 0; };
    parser.text = [](MD_TEXTTYPE, const MD_CHAR *, MD_SIZE, void *) { return 0; };
    parser.enter_span = [](MD_SPANTYPE type, void *detail, void *target) {
        auto &[limited, bytes] = *static_cast<Links *>(target);
        if (const auto *link = static_cast<const MD_SPAN_A_DETAIL *>(detail); type == MD_SPAN_A)
            bytes += link->href.size + link->title.size;
        if (const auto *image = static_cast<const MD_SPAN_IMG_DETAIL *>(detail); type == MD_SPAN_IMG)
            bytes += image->src.size + image->title.size;
        try {
            limited.reserve(2 * bytes); // as HTML, and as nodes
            return 0;
        } catch (const LimitReached &) { // must not pass through the C library
            return -1;
        }
    };
    md_parse(markdown.data(), static_cast<MD_SIZE>(markdown.size()), &parser, &links);
    computation.check();
}

std::string htmlFromMarkdown(const std::string &content)
{
    const std::string markdown = withClearTables(content);
    if (Computation::current() && markdown.find("]:") != std::string::npos)
        reserveForLinks(markdown, *Computation::current());
    struct Output
    {
        std::string html;
        std::exception_ptr failure; // must not pass through the C library
    } output;
    const auto append = [](const MD_CHAR *text, MD_SIZE size, void *target) {
        auto &[html, failure] = *static_cast<Output *>(target);
        try {
            if (!failure)
                html.append(text, size);
        } catch (const std::bad_alloc &) {
            failure = std::current_exception();
        }
    };
    md_html(markdown.data(), static_cast<MD_SIZE>(markdown.size()), append, &output, MD_DIALECT_GITHUB, 0);
    if (output.failure)
        std::rethrow_exception(output.failure);
    return std::move(output.html);
}

std::vector<view::TextNode> codeNodes(std::string code)
{
    view::TextNode words;
    words.text = std::move(code);
    view::TextNode block;
    block.tag = "pre";
    block.children.push_back(std::move(words));
    return {block};
}

} // namespace

std::vector<view::TextNode> formattedMarkdown(const std::string &markdown)
{
    if (markdown.empty())
        return {};
    const std::string html = htmlFromMarkdown(markdown.substr(0, longestText));
    const bool isPlain = markdown.find_first_of("<&") == std::string::npos && html == "<p>" + markdown + "</p>\n";
    return isPlain ? std::vector<view::TextNode>() : sanitisedHtml(html);
}

std::string_view textPanelFormat(const JsonValue &options)
{
    return options["mode"].string() != "code" ? "html" : options["code"]["language"].string() == "json" ? "json" : "csv";
}

void buildText(const ViewInput &input, PanelView &view)
{
    const JsonValue options = input.options();
    const std::string_view mode = options["mode"].string("markdown");
    std::string text(options["content"].string().substr(0, longestText));
    if (input.context.scope)
        text = interpolate(text, *input.context.scope, textPanelFormat(options));
    text.resize(std::min(text.size(), longestText));
    view::TextBody body;
    if (mode == "code")
        body.nodes = codeNodes(std::move(text));
    else
        body.nodes = sanitisedHtml(mode == "html" ? text : htmlFromMarkdown(text));
    body.plain = plainWords(body.nodes);
    view.body = std::move(body);
}

} // namespace mdash
