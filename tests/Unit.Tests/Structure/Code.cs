using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Daytwo.Unit.Tests.Structure;

/// <summary>Sources as the compiler understands them. Unlike an assembly, they also show who uses a constant.</summary>
internal sealed class Code
{
    private const string ImplicitUsings =
        """
        global using System;
        global using System.Collections.Generic;
        global using System.IO;
        global using System.Linq;
        global using System.Net.Http;
        global using System.Threading;
        global using System.Threading.Tasks;
        """;

    private static readonly MetadataReference[] Framework =
    [
        .. Directory.GetFiles(Path.GetDirectoryName(typeof(object).Assembly.Location)!, "System.*.dll")
            .Select(file => MetadataReference.CreateFromFile(file)),
    ];

    private readonly CSharpCompilation _compilation;

    public Code(params IEnumerable<(string Path, string Text)> files)
    {
        var trees = files.Select(file => CSharpSyntaxTree.ParseText(file.Text, path: file.Path));
        _compilation = CSharpCompilation.Create("All", trees.Append(CSharpSyntaxTree.ParseText(ImplicitUsings)), Framework);
    }

    /// <summary>All of <c>src</c> as one assembly, with paths from the root of the checkout.</summary>
    public static Code Product { get; } =
        new(Source.FilesIn("src").Select(file => (Path.GetRelativePath(Source.Root, file), File.ReadAllText(file))));

    /// <summary>The types that other assemblies can name, nested ones too.</summary>
    public IEnumerable<(string Name, string File)> PublicTypes() =>
        TypesIn(_compilation.Assembly.GlobalNamespace).Where(IsPublic).Select(type => (FullName(type), FilesOf(type).First()));

    /// <summary>Where files below one folder name a type, or call an extension, of another folder below a second one.</summary>
    /// <remarks>A type that is reached without its name, as through <c>var</c>, is named by the type that hands it out.</remarks>
    public IEnumerable<Use> Uses(string users, string declarations)
    {
        // Binding is slow, so only words that could mean one of these types are bound.
        var candidates = TypesIn(_compilation.Assembly.GlobalNamespace)
            .SelectMany(FilesOf, (type, file) => (Type: type, File: file))
            .Where(declared => declared.File.StartsWith(declarations, StringComparison.Ordinal))
            .SelectMany(declared => WordsFor(declared.Type), (declared, word) => (Word: word, declared.Type, declared.File))
            .ToLookup(declared => declared.Word);

        foreach (var tree in _compilation.SyntaxTrees.Where(tree => tree.FilePath.StartsWith(users, StringComparison.Ordinal)))
        {
            var model = _compilation.GetSemanticModel(tree);
            foreach (var names in tree.GetRoot().DescendantNodes().OfType<SimpleNameSyntax>().GroupBy(name => name.Identifier.ValueText))
            {
                foreach (var (_, type, file) in candidates[names.Key])
                {
                    var use = new Use(tree.FilePath, type.Name, file);
                    if (use.From != use.To && names.Any(name => Means(model.GetSymbolInfo(name), type)))
                    {
                        yield return use;
                    }
                }
            }
        }
    }

    private static HashSet<string> WordsFor(INamedTypeSymbol type)
    {
        var methods = type.GetMembers().OfType<IMethodSymbol>().Where(method => method.IsExtensionMethod).Select(method => method.Name);
        var blockMembers = type.GetTypeMembers().Where(block => block.IsExtension).SelectMany(block => block.MemberNames);
        return [type.Name, type.Name.Replace("Attribute", "", StringComparison.Ordinal), .. methods, .. blockMembers];
    }

    /// <summary>Packages and generated code are missing here, so the compiler may only have candidates.</summary>
    private static bool Means(SymbolInfo found, INamedTypeSymbol type) =>
        found.CandidateSymbols.Append(found.Symbol).Any(symbol => IsWithin(symbol, type));

    private static bool IsWithin(ISymbol? symbol, INamedTypeSymbol type) =>
        symbol is not null
        && (SymbolEqualityComparer.Default.Equals(symbol.OriginalDefinition, type) || IsWithin(symbol.ContainingType, type));

    private static IEnumerable<INamedTypeSymbol> TypesIn(INamespaceOrTypeSymbol parent)
    {
        var types = parent.GetTypeMembers().Where(type => !type.IsExtension).SelectMany(type => TypesIn(type).Prepend(type));
        return parent is INamespaceSymbol space ? types.Concat(space.GetNamespaceMembers().SelectMany(TypesIn)) : types;
    }

    private static bool IsPublic(INamedTypeSymbol type) =>
        type.DeclaredAccessibility is Accessibility.Public or Accessibility.Protected or Accessibility.ProtectedOrInternal
        && (type.ContainingType is null || IsPublic(type.ContainingType));

    private static string FullName(INamedTypeSymbol type) =>
        type.ContainingType is { } outer ? $"{FullName(outer)}+{type.MetadataName}" : $"{type.ContainingNamespace}.{type.MetadataName}";

    private static IEnumerable<string> FilesOf(INamedTypeSymbol type) => type.Locations.Select(place => place.SourceTree!.FilePath);
}

/// <summary>A file uses a type of another folder.</summary>
internal sealed record Use(string File, string Type, string DeclaredIn)
{
    public string From { get; } = Path.GetDirectoryName(File)!;

    public string To { get; } = Path.GetDirectoryName(DeclaredIn)!;

    public override string ToString() => $"{File} uses {Type} of {To}";
}
